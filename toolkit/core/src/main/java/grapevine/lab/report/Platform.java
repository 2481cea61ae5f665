package grapevine.lab.report;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** The operating system and the processor, on which rounding depends. It names neither the machine nor its user. */
public final class Platform {
    /** Such as {@code Linux (amd64, AMD EPYC 7763 64-Core Processor)} or {@code Mac OS X (aarch64)}. */
    public static final String CURRENT = System.getProperty("os.name") + " (" + System.getProperty("os.arch")
            + processor().map(name -> ", " + name.strip()).orElse("") + ")";

    private Platform() {}

    private static Optional<String> processor() {
        try (Stream<String> lines = Files.lines(Path.of("/proc/cpuinfo"), StandardCharsets.ISO_8859_1)) {
            return lines.filter(line -> line.startsWith("model name"))
                    .map(line -> line.substring(line.indexOf(':') + 1))
                    .findFirst();
        } catch (IOException | UncheckedIOException noLinux) {
            return Optional.ofNullable(System.getenv("PROCESSOR_IDENTIFIER")); // Windows sets it
        }
    }
}
