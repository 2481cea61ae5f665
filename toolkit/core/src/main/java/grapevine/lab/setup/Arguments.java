package grapevine.lab.setup;

import static grapevine.base.Records.require;

/** Checks of arguments that several public classes share. */
public final class Arguments {
    private Arguments() {}

    public static <T> T required(String call, T value) {
        if (value == null) throw new IllegalArgumentException(call + "(...) needs a value, got null");
        return value;
    }

    public static void requireRounds(int rounds) {
        require(rounds >= 0, "run(rounds) needs rounds >= 0, got " + rounds);
    }

    public static void requireTime(double time) {
        require(time >= 0 && Double.isFinite(time), "until(time) needs a finite time >= 0, got " + time);
    }

    public static void requireBytes(double bytes) {
        require(bytes >= 0 && Double.isFinite(bytes), "untilBytes(bytes) needs a finite number >= 0, got " + bytes);
    }
}
