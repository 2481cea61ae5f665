package grapevine.lab.setup;

import grapevine.base.Records;
import grapevine.base.files.FileLabels;
import grapevine.channel.AvailabilityTrace;
import grapevine.channel.LinkMatrix;
import grapevine.data.Csv;
import grapevine.data.CsvTexts;
import grapevine.data.Npz;
import grapevine.data.Source;
import grapevine.data.TableSource;
import grapevine.data.TextFiles;
import grapevine.data.formats.FileTree;
import grapevine.data.tables.loading.SiteFiles;
import grapevine.graph.MixingMatrix;
import grapevine.graph.Topology;
import grapevine.graph.files.GraphFile;
import grapevine.lab.code.Text;
import grapevine.lab.sources.PublicSources;
import grapevine.metrics.ClassificationScores;
import grapevine.training.ClassWeights;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds what settings hold of the contents of the user's files: the options of a table, which quote its columns and
 * cells, the names of clients and classes, and the graphs, matrices and traces that were read.
 */
public final class FileContents {
    private static final Pattern LITERAL = Pattern.compile("\"((?:[^\"\\\\]|\\\\.)*+)\"");
    private static final Pattern READ = Pattern.compile("\\bread(?:Directed)?\\((?:Path\\.of\\()?" + LITERAL);

    private static final Set<Class<?>> QUOTING = Set.of(
            Csv.class,
            CsvTexts.class,
            TableSource.class,
            TextFiles.class,
            Npz.class,
            ClassWeights.class,
            ClassificationScores.class);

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

    /** The words in a part of the settings that may be those of a file. */
    private static Stream<?> words(Object part) {
        if (isNetwork(part)) return ((List<?>) Records.components((Record) part).get("names")).stream();
        return QUOTING.contains(part.getClass()) ? within(part).filter(String.class::isInstance) : Stream.empty();
    }

    /** The files whose contents are in these settings, by the path that names them or their folder. */
    public static Map<Path, Set<Path>> files(List<Setup> setups) {
        Map<Path, Set<Path>> files = new LinkedHashMap<>();
        BiConsumer<Path, Path> add = (named, file) ->
                files.computeIfAbsent(named, any -> new LinkedHashSet<>()).add(file);
        for (Setup setup : setups)
            if (quotesData(setup) && setup.learning() instanceof FromData from) tablesOrPaths(from.data(), add);
        within(setups).flatMap(part -> readFrom(part).stream()).forEach(file -> add.accept(file, file));
        return files;
    }

    /** Other files in the folder of a table do not count, so that they may come and go. */
    private static void tablesOrPaths(Source data, BiConsumer<Path, Path> add) {
        List<Csv> tables =
                within(data).filter(Csv.class::isInstance).map(Csv.class::cast).toList();
        for (Csv csv : tables)
            for (Path file : new SiteFiles(
                            csv.file(),
                            csv.test(),
                            csv.fileChoices().files(),
                            csv.fileChoices().pairs(),
                            csv.rules())
                    .all()) add.accept(isIn(csv.test(), file) ? csv.test() : csv.file(), file);
        if (tables.isEmpty())
            within(data).filter(Path.class::isInstance).forEach(path -> add.accept((Path) path, (Path) path));
    }

    private static boolean isIn(Path place, Path file) {
        return place != null && FileTree.absolute(file).startsWith(FileTree.absolute(place));
    }

    private static Optional<Path> readFrom(Object part) {
        Matcher call = READ.matcher(isNetwork(part) ? FileLabels.withFolders(part::toString) : "");
        return call.find() ? Optional.of(Path.of(call.group(1).translateEscapes())) : Optional.empty();
    }

    /** Whether settings have words that no file of a network gave them, and that may be those of the user's data. */
    private static boolean quotesData(Setup setup) {
        return setup.learning() instanceof FromData from
                && !PublicSources.isPublic(from.data())
                && within(setup)
                        .anyMatch(part -> part instanceof Csv
                                || (words(part).findAny().isPresent()
                                        && readFrom(part).isEmpty()));
    }

    /** Whether settings may quote data that have no file. */
    public static boolean quotesMemory(Setup setup) {
        return quotesData(setup)
                && within(setup).anyMatch(part -> part instanceof TableSource || part instanceof Given);
    }

    /** A text about settings for others, without their folders and with "..." for all that it quotes of files. */
    public static String hidden(String text, Setup setup) {
        Set<String> quoted = new HashSet<>();
        boolean own = quotesData(setup);
        for (Object part : within(setup).toList()) {
            if (own || readFrom(part).isPresent()) words(part).forEach(word -> quoted.add(Text.of(word)));
            if (part instanceof MixingMatrix matrix
                    && GraphFile.wasRead(matrix.topology().name()))
                text = text.replace(Text.of(matrix.weights()), "...");
        }
        String bare = LITERAL.matcher(text).replaceAll(word -> quoted.contains(word.group()) ? "\"...\"" : "$0");
        return DataFiles.withoutFolders(bare, setup);
    }
}
