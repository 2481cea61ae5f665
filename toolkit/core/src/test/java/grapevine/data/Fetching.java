package grapevine.data;

import grapevine.data.io.Remote;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A Java of its own that fetches data.bin of one megabyte at most; it prints when it begins, and ends with status 0. */
final class Fetching {

    private Fetching() {}

    public static void main(String[] arguments) {
        System.out.println("begins");
        DataFolder.fetch("sub/data.bin", new Remote("Test data", "none", arguments[1], 1, arguments[0]));
    }

    static Process start(Path folder, String address, String checksum, Path errors) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                "-Dgrapevine.datasets=" + folder,
                Fetching.class.getName(),
                address,
                checksum));
        return new ProcessBuilder(command).redirectError(errors.toFile()).start();
    }
}
