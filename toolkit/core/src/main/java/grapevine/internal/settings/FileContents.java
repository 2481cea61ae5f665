package grapevine.internal.settings;

import grapevine.base.internal.files.FileLabels;
import grapevine.channel.AvailabilityTrace;
import grapevine.channel.LinkMatrix;
import grapevine.core.Records;
import grapevine.data.Csv;
import grapevine.data.TableSource;
import grapevine.data.internal.formats.FileTree;
import grapevine.data.internal.tables.loading.SiteFiles;
import grapevine.graph.MixingMatrix;
import grapevine.graph.Topology;
import grapevine.graph.internal.GraphFile;
import grapevine.internal.code.Text;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds what settings hold of the contents of the user's files: the options of a table, which quote its columns and
 * cells, the names of clients, and the graphs, matrices and traces that were read.
 */
public final class FileContents {
    private static final Pattern LITERAL = Pattern.compile("\"((?:[^\"\\\\]|\\\\.)*+)\"");
    private static final Pattern READ = Pattern.compile("\\bread(?:Directed)?\\((?:Path\\.of\\()?" + LITERAL);

    private FileContents() {}

    /** A value and all that it is made of, except the insides of graphs, matrices and traces. */
    public static Stream<Object> within(Object value) {
        Stream<?> parts = Stream.empty();
        if (value instanceof Optional<?> perhaps) parts = perhaps.stream();
        else if (value instanceof List<?> list) parts = list.stream();
        else if (value instanceof Record made && !isNetwork(made)) parts = Records.components(made).values().stream();
        return Stream.concat(Stream.ofNullable(value), parts.flatMap(FileContents::within));
    }

    private static boolean isNetwork(Object value) {
        return value instanceof Topology || value instanceof LinkMatrix || value instanceof AvailabilityTrace;
    }

    private static Stream<?> clientNames(Object value) {
        return isNetwork(value) ? ((List<?>) Records.components((Record) value).get("names")).stream() : Stream.empty();
    }

    /** The files whose contents are in these settings, by the path that names them or their folder. */
    public static Map<Path, List<Path>> files(List<Setup> setups) {
        Map<Path, List<Path>> files = new LinkedHashMap<>();
        for (Object part : within(setups).distinct().toList()) {
            if (part instanceof Csv csv) {
                List<Path> read = new SiteFiles(csv.file(), csv.test(), csv.files(), csv.pairs(), csv.rules()).all();
                for (Path file : read)
                    files.computeIfAbsent(isIn(csv.test(), file) ? csv.test() : csv.file(), any -> new ArrayList<>())
                            .add(file);
            }
            readFrom(part).ifPresent(file -> files.put(file, List.of(file)));
        }
        for (Setup setup : setups)
            if (typesNames(setup) && setup.learning() instanceof FromData from)
                within(from.data())
                        .filter(Path.class::isInstance)
                        .forEach(path -> files.putIfAbsent((Path) path, List.of((Path) path)));
        return files;
    }

    private static boolean isIn(Path place, Path file) {
        return place != null && FileTree.absolute(file).startsWith(FileTree.absolute(place));
    }

    private static Optional<Path> readFrom(Object part) {
        Matcher call = READ.matcher(isNetwork(part) ? FileLabels.withFolders(part::toString) : "");
        return call.find() ? Optional.of(Path.of(call.group(1).translateEscapes())) : Optional.empty();
    }

    /** Whether clients have names that no file of a network gave them, and that may be those of the data. */
    private static boolean typesNames(Setup setup) {
        return within(setup)
                .anyMatch(part -> clientNames(part).findAny().isPresent()
                        && readFrom(part).isEmpty());
    }

    /** Whether settings may quote data that have no file. */
    public static boolean quotesMemory(Setup setup) {
        return within(setup)
                .anyMatch(part -> part instanceof TableSource || (part instanceof Given && typesNames(setup)));
    }

    /** A text about settings for others, without their folders and with "..." for all that it quotes of files. */
    public static String hidden(String text, Setup setup) {
        Set<String> quoted = new HashSet<>();
        for (Object part : within(setup).toList()) {
            Stream<?> words = part instanceof Csv || part instanceof TableSource ? within(part) : clientNames(part);
            words.filter(String.class::isInstance).forEach(word -> quoted.add(Text.of(word)));
            if (part instanceof MixingMatrix matrix
                    && GraphFile.wasRead(matrix.topology().name()))
                text = text.replace(Text.of(matrix.weights()), "...");
        }
        String bare = LITERAL.matcher(text).replaceAll(word -> quoted.contains(word.group()) ? "\"...\"" : "$0");
        return DataFiles.withoutFolders(bare, setup);
    }
}
