package grapevine.peers.internal.run;

import grapevine.base.files.HeldFiles;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What a peer on this machine shows its observer after a round.
 *
 * @param seconds that its rounds have taken
 * @param gradients the private ones that it has taken
 * @param counts of its tally
 * @param absences that it has seen, as the numbers of its report
 * @param state its own rows
 */
@SuppressWarnings("ArrayRecordComponent") // never compared or changed
record Report(double seconds, long gradients, long[] counts, long[] absences, Map<String, double[]> state) {

    /** The file appears only once it is complete. */
    void write(Path file) throws IOException {
        Path beside = file.resolveSibling("writing");
        try (DataOutputStream out = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(beside)))) {
            out.writeDouble(seconds);
            out.writeLong(gradients);
            for (long[] numbers : List.of(counts, absences)) {
                out.writeInt(numbers.length);
                for (long number : numbers) out.writeLong(number);
            }
            out.writeInt(state.size());
            for (Map.Entry<String, double[]> part : state.entrySet()) {
                ByteBuffer numbers = ByteBuffer.allocate(Math.multiplyExact(part.getValue().length, Double.BYTES));
                numbers.asDoubleBuffer().put(part.getValue());
                out.writeUTF(part.getKey());
                out.writeInt(part.getValue().length);
                out.write(numbers.array());
            }
        }
        HeldFiles.move(beside, file, StandardCopyOption.ATOMIC_MOVE);
    }

    static Report read(Path file) throws IOException {
        try (DataInputStream in = new DataInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
            double seconds = in.readDouble();
            long gradients = in.readLong();
            long[] counts = longs(in), absences = longs(in);
            Map<String, double[]> state = new LinkedHashMap<>();
            for (int left = in.readInt(); left > 0; left--) {
                String name = in.readUTF();
                double[] numbers = new double[in.readInt()];
                ByteBuffer.wrap(in.readNBytes(numbers.length * Double.BYTES))
                        .asDoubleBuffer()
                        .get(numbers);
                state.put(name, numbers);
            }
            return new Report(seconds, gradients, counts, absences, state);
        }
    }

    private static long[] longs(DataInputStream in) throws IOException {
        long[] numbers = new long[in.readInt()];
        for (int k = 0; k < numbers.length; k++) numbers[k] = in.readLong();
        return numbers;
    }
}
