package grapevine.charts.figure;

import grapevine.charts.json.JsonNode;
import grapevine.charts.json.ObjectNode;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Locale;
import java.util.Optional;

/** The type of an axis of times, whose numbers are seconds: since 1970 in UTC for dates, from the coarsest kind to the finest. */
public enum TimeScale {
    YEARS,
    MONTHS,
    DAYS,
    INSTANTS,
    /** Durations, and times of day. */
    CLOCK;

    private static final String KEY = "timeScale";

    /** A time as a number on its scale. */
    public record Time(TimeScale scale, double seconds) {}

    /** Empty unless the value is a date, a time or a duration. */
    public static Optional<Time> read(Object value) {
        return switch (value) {
            case Year year -> YEARS.at(year.atDay(1).atStartOfDay());
            case YearMonth month -> MONTHS.at(month.atDay(1).atStartOfDay());
            case LocalDate day -> DAYS.at(day.atStartOfDay());
            case LocalDateTime time -> INSTANTS.at(time);
            case Instant time -> INSTANTS.at(Duration.between(Instant.EPOCH, time));
            case ZonedDateTime time -> read(time.toInstant());
            case OffsetDateTime time -> read(time.toInstant());
            case LocalTime time -> CLOCK.at(Duration.between(LocalTime.MIDNIGHT, time));
            case Duration duration -> CLOCK.at(duration);
            default -> Optional.empty();
        };
    }

    private Optional<Time> at(LocalDateTime time) {
        return at(Duration.between(Instant.EPOCH, time.toInstant(ZoneOffset.UTC)));
    }

    private Optional<Time> at(Duration since) {
        return Optional.of(new Time(this, since.toSeconds() + since.toNanosPart() / 1e9));
    }

    /** The scale of an axis; empty if it has plain numbers, as a logarithmic one has. */
    public static Optional<TimeScale> of(JsonNode axis) {
        return axis.has(KEY) && !axis.path("type").asText().equals("log")
                ? Optional.of(valueOf(axis.path(KEY).asText()))
                : Optional.empty();
    }

    /** Makes it the scale of an axis. */
    public void write(ObjectNode axis) {
        axis.put(KEY, name()).put("zeroline", false);
    }

    /** A time as text, such as 2026-03, 2026-03-05 14:30 or 1:02:03.5. */
    public String text(double seconds) {
        double whole = Math.floor(seconds);
        long step = Math.abs(seconds) < 1e6 ? 1 : 1000; // nanoseconds that a double still tells apart
        Duration since = Duration.ofSeconds((long) whole, step * Math.round(1e9 / step * (seconds - whole)));
        if (this == CLOCK) return (since.isNegative() ? "−" : "") + clock(since.abs());
        LocalDateTime time = LocalDate.EPOCH.atStartOfDay().plus(since);
        return switch (this) {
            case YEARS -> Year.from(time).toString();
            case MONTHS -> YearMonth.from(time).toString();
            case DAYS -> time.toLocalDate().toString();
            default -> time.toString().replace('T', ' ');
        };
    }

    private static String clock(Duration time) {
        String fraction =
                BigDecimal.valueOf(time.toNanosPart(), 9).stripTrailingZeros().toPlainString();
        return String.format(Locale.ROOT, "%d:%02d:%02d", time.toHours(), time.toMinutesPart(), time.toSecondsPart())
                + fraction.substring(1);
    }
}
