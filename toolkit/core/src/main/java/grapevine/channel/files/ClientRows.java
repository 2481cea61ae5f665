package grapevine.channel.files;

import java.util.List;

/**
 * A row of numbers for each client of a file.
 *
 * @param names empty if the file has none
 * @param notes how the file was understood
 */
public record ClientRows(List<String> names, List<List<Double>> rows, List<String> notes) {}
