package grapevine.peers.internal.run;

import grapevine.base.files.HeldFiles;
import grapevine.peers.internal.wire.Contact;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;

/** The files through which a peer on this machine and its observer talk. They are deleted after the run. */
record PeerFolder(Path path) {
    private static final String REPORT = "round-";

    Path parcel() {
        return path.resolve("experiment");
    }

    Path key() {
        return path.resolve("key");
    }

    /** The peer's own address and public key. */
    Path contact() {
        return path.resolve("contact");
    }

    /** Those of all peers. */
    Path contacts() {
        return path.resolve("contacts");
    }

    PeerFiles files() {
        return new PeerFiles(path.resolve("checkpoint"), path.resolve("ledger"), null);
    }

    /** Why the peer has given up. */
    Path error() {
        return path.resolve("error");
    }

    /** What its process printed. */
    Path log() {
        return path.resolve("log");
    }

    Path report(int round) {
        return path.resolve(REPORT + round);
    }

    /** The rounds of the reports that are there, in ascending order. */
    List<Integer> reported() throws IOException {
        try (Stream<Path> files = Files.list(path)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.startsWith(REPORT))
                    .map(name -> Integer.valueOf(name.substring(REPORT.length())))
                    .sorted()
                    .toList();
        }
    }

    /** The file appears only once it is complete. */
    static void write(Path file, List<Contact> contacts) throws IOException {
        Path beside = file.resolveSibling(file.getFileName() + ".part");
        Files.write(
                beside,
                contacts.stream()
                        .map(one -> one.address() + " " + one.publicKey())
                        .toList());
        HeldFiles.move(beside, file, StandardCopyOption.ATOMIC_MOVE);
    }

    static List<Contact> read(Path file) throws IOException {
        return Files.readAllLines(file).stream()
                .map(line -> new Contact(line.substring(0, line.indexOf(' ')), line.substring(line.indexOf(' ') + 1)))
                .toList();
    }
}
