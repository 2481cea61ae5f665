package grapevine.lab.tensorboard;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.OptionalInt;
import java.util.zip.CRC32C;

/**
 * Encodes events as TFRecords. The field numbers are those of TensorBoard's {@code event.proto}, {@code summary.proto} and
 * {@code hparams/plugin_data.proto}. Times are seconds since 1970.
 */
final class Events {
    private Events() {}

    static byte[] version(double time) {
        return event(time, 0).text(3, "brain.Event:2").framed(); // file_version
    }

    /** Makes readers drop what the run's earlier files hold. */
    static byte[] start(double time) {
        return event(time, 0).message(7, new Message().integer(1, 1)).framed(); // session_log.status = START
    }

    /** Has no time, so that a complete file is known by its last bytes. */
    static byte[] stop() {
        return new Message().message(7, new Message().integer(1, 2)).framed(); // session_log.status = STOP
    }

    static byte[] scalars(double time, int step, Map<String, Double> values) {
        Message summary = new Message();
        values.forEach(
                (tag, value) -> summary.message(1, new Message().text(1, tag).float32(2, value.floatValue())));
        return event(time, step).message(5, summary).framed();
    }

    /** A row of the HParams tab. */
    static byte[] factors(double time, Map<String, Object> factors) {
        Message session = new Message().float64(5, time); // start_time_secs
        factors.forEach(
                (name, value) -> session.message(1, new Message().text(1, name).message(2, typed(value))));
        Message plugin = new Message().text(1, "hparams").message(2, new Message().message(3, session));
        Message metadata = new Message().message(1, plugin);
        Message value = new Message().text(1, "_hparams_/session_start_info").message(9, metadata);
        return event(time, 0).message(5, new Message().message(1, value)).framed();
    }

    /** The highest step of some events from this class, or -1; empty if they are not whole. */
    static OptionalInt lastStep(byte[] events) {
        int last = -1;
        for (ByteBuffer in = ByteBuffer.wrap(events).order(ByteOrder.LITTLE_ENDIAN); in.hasRemaining(); ) {
            long length = in.remaining() < 16 ? -1 : in.getLong();
            if (length < 0 || length > in.remaining() - 8) return OptionalInt.empty();
            byte[] event = new byte[(int) length];
            if (in.position(in.position() + 4).get(event).getInt() != maskedCrc(event)) return OptionalInt.empty();
            int step = 0;
            for (int k = 10; k < event.length && (k == 10 || event[k - 1] < 0); k++) // a varint after the time
            step |= (event[k] & 127) << (7 * (k - 10));
            last = Math.max(last, step);
        }
        return OptionalInt.of(last);
    }

    /** A {@code google.protobuf.Value}. */
    private static Message typed(Object value) {
        if (value instanceof Number number) return new Message().float64(2, number.doubleValue());
        if (value instanceof Boolean flag) return new Message().integer(4, flag ? 1 : 0);
        return new Message().text(3, value.toString());
    }

    private static Message event(double time, int step) {
        return new Message().float64(1, time).integer(2, step);
    }

    /** A message in protobuf's wire format. */
    private static final class Message {
        private final ByteArrayOutputStream out = new ByteArrayOutputStream();

        Message integer(int field, int value) {
            return varint(field << 3).varint(value);
        }

        Message float64(int field, double value) {
            return varint((field << 3) | 1).raw(buffer(8).putDouble(value).array());
        }

        Message float32(int field, float value) {
            return varint((field << 3) | 5).raw(buffer(4).putFloat(value).array());
        }

        Message text(int field, String value) {
            return delimited(field, value.getBytes(StandardCharsets.UTF_8));
        }

        Message message(int field, Message value) {
            return delimited(field, value.out.toByteArray());
        }

        private Message delimited(int field, byte[] bytes) {
            return varint((field << 3) | 2).varint(bytes.length).raw(bytes);
        }

        private Message varint(int value) {
            for (; value > 127; value >>>= 7) out.write(value | 128);
            out.write(value);
            return this;
        }

        private Message raw(byte[] bytes) {
            out.writeBytes(bytes);
            return this;
        }

        /** The length and the bytes, each with its checksum. */
        byte[] framed() {
            byte[] data = out.toByteArray(),
                    length = buffer(8).putLong(data.length).array();
            return buffer(data.length + 16)
                    .put(length)
                    .putInt(maskedCrc(length))
                    .put(data)
                    .putInt(maskedCrc(data))
                    .array();
        }
    }

    private static ByteBuffer buffer(int size) {
        return ByteBuffer.allocate(size).order(ByteOrder.LITTLE_ENDIAN);
    }

    private static int maskedCrc(byte[] bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes);
        return Integer.rotateRight((int) crc.getValue(), 15) + 0xa282ead8;
    }
}
