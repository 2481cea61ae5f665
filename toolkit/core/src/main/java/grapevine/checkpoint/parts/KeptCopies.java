package grapevine.checkpoint.parts;

import grapevine.base.files.WholeFile;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The folder {@code NAME.kept} beside a file that is written automatically, with numbered copies of what it held. */
public record KeptCopies(Path file) {
    private static final String UNKNOWN = "-unknown";
    private static final Pattern NAME = Pattern.compile("\\d{1,18}(-round-\\d+\\.run|" + UNKNOWN + ")");

    public Path folder() {
        return file.resolveSibling(file.getFileName() + ".kept");
    }

    /** The copies of runs, the newest first. */
    public List<Path> runs() throws IOException {
        return all().stream()
                .filter(copy -> !isUnknown(copy) && Files.isRegularFile(copy))
                .sorted(Comparator.comparingLong(KeptCopies::number).reversed())
                .toList();
    }

    /** Keeps the file, which holds a run after this round, and returns the copy. */
    public Path keepRun(int round) throws IOException {
        return keep("-round-" + round + ".run");
    }

    /** Keeps a file that is no saved run, and returns the copy. */
    public Path keepOther() throws IOException {
        return keep(UNKNOWN);
    }

    /** Keeps a damaged or foreign file, and returns a sentence that says where. */
    public String keepUnknown() throws IOException {
        return file + " was damaged or something else. It is kept as " + keepOther() + ".";
    }

    /** The file stays in place until it is replaced, so a crash or a failed write never leaves its path empty. */
    private Path keep(String ending) throws IOException {
        List<Path> all = all();
        for (Path copy : all)
            if (copy.toString().endsWith(ending) && Files.isRegularFile(copy) && Files.mismatch(copy, file) < 0)
                return copy;
        if (!Files.isDirectory(folder())) Files.createDirectories(folder());
        Path copy = folder().resolve(
                        (all.stream().mapToLong(KeptCopies::number).max().orElse(0) + 1) + ending);
        try {
            Files.createLink(copy, file.toRealPath());
        } catch (FileAlreadyExistsException taken) {
            throw taken;
        } catch (IOException | UnsupportedOperationException noHardLinks) {
            WholeFile.write(copy, beside -> Files.copy(file, beside, StandardCopyOption.REPLACE_EXISTING));
        }
        return copy;
    }

    private List<Path> all() throws IOException {
        if (!Files.isDirectory(folder())) return List.of();
        try (Stream<Path> files = Files.list(folder())) {
            return files.filter(
                            copy -> NAME.matcher(copy.getFileName().toString()).matches())
                    .toList();
        }
    }

    private static boolean isUnknown(Path copy) {
        return copy.toString().endsWith(UNKNOWN);
    }

    private static long number(Path copy) {
        String name = copy.getFileName().toString();
        return Long.parseLong(name.substring(0, name.indexOf('-')));
    }
}
