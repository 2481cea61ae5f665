package grapevine.peers.internal.run;

import static grapevine.base.Records.require;

import grapevine.base.files.HeldFiles;
import grapevine.base.files.WholeFile;
import grapevine.peers.internal.wire.Outbox;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;

/**
 * The unacknowledged messages of a checkpoint, so that a neighbour gets them although both have restarted.
 *
 * <pre>
 *   messages; for each: round, call, receivers, each of these, length, its bytes; CRC-32 of all that (8 bytes)
 * </pre>
 */
final class OutboxFile {
    private OutboxFile() {}

    /** Without messages, there is no file. */
    static void write(Path file, List<Outbox.Message> messages) throws IOException {
        if (messages.isEmpty()) {
            HeldFiles.delete(file);
            return;
        }
        WholeFile.write(file, beside -> {
            CRC32 crc = new CRC32();
            try (DataOutputStream out = new DataOutputStream(
                    new CheckedOutputStream(new BufferedOutputStream(Files.newOutputStream(beside)), crc))) {
                out.writeInt(messages.size());
                for (Outbox.Message message : messages) {
                    out.writeInt(message.round());
                    out.writeInt(message.call());
                    out.writeInt(message.receivers().size());
                    for (int receiver : message.receivers()) out.writeInt(receiver);
                    out.writeInt(message.bytes().length);
                    out.write(message.bytes());
                }
                out.writeLong(crc.getValue());
            }
        });
    }

    static List<Outbox.Message> read(Path file) throws IOException {
        if (!Files.exists(file)) return List.of();
        String damaged = "a peer needs its last messages as it wrote them, got a damaged " + file
                + "; delete it to go on without them";
        CRC32 crc = new CRC32();
        try (DataInputStream in =
                new DataInputStream(new CheckedInputStream(new BufferedInputStream(Files.newInputStream(file)), crc))) {
            List<Outbox.Message> messages = new ArrayList<>();
            for (int left = in.readInt(); left > 0; left--) {
                int round = in.readInt(), call = in.readInt();
                Set<Integer> receivers = new HashSet<>();
                for (int more = in.readInt(); more > 0; more--) receivers.add(in.readInt());
                messages.add(new Outbox.Message(round, call, receivers, in.readNBytes(Math.max(0, in.readInt()))));
            }
            require(crc.getValue() == in.readLong() && in.read() < 0, damaged);
            return Collections.unmodifiableList(messages);
        } catch (EOFException cutOff) {
            throw new IllegalArgumentException(damaged, cutOff);
        }
    }
}
