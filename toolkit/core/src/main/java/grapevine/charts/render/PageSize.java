package grapevine.charts.render;

/**
 * The dimensions of an exported chart.
 *
 * @param width in inches
 * @param height in inches
 * @param dots per inch, for PNG
 * @param across the width in the pixels of the chart's layout
 * @param down the height in those pixels
 */
public record PageSize(double width, double height, int dots, int across, int down) {}
