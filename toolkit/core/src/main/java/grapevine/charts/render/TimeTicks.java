package grapevine.charts.render;

import grapevine.charts.figure.Range;
import grapevine.charts.figure.TimeScale;
import grapevine.charts.render.AxisTicks.Tick;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.DoubleStream;

/** The ticks of an axis of times, at round seconds, minutes, hours, days, months or years. */
final class TimeTicks {
    /** The seconds up to which Java has dates. */
    static final double FARTHEST = 3e16;

    private static final double DAY = 86_400, YEAR = 365.2425 * DAY, MONTH = YEAR / 12;
    private static final int MOST = 8;

    private TimeTicks() {}

    /** Those of the shortest step whose labels stay apart. */
    static List<Tick> of(TimeScale scale, AxisTicks.Spacing spacing) {
        double span = spacing.ends().high() - spacing.ends().low();
        List<Tick> ticks = List.of();
        for (double step : steps(scale).filter(step -> step >= span / MOST).toArray()) {
            List<Tick> fewer = multiples(scale, step, spacing.ends());
            if (fewer.size() < 2 && !ticks.isEmpty()) break;
            ticks = fewer;
            if (spacing.thinned(ticks).equals(ticks)) break;
        }
        return ticks;
    }

    private static DoubleStream steps(TimeScale scale) {
        DoubleStream withinDay = DoubleStream.concat(
                round(1e-9, 10),
                DoubleStream.of(10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 10_800, 21_600, 43_200));
        DoubleStream months = DoubleStream.of(1, 2, 3, 6).map(count -> count * MONTH);
        return switch (scale) {
            case YEARS -> round(YEAR, 10);
            case MONTHS -> DoubleStream.concat(months, steps(TimeScale.YEARS));
            case DAYS -> DoubleStream.concat(DoubleStream.of(DAY, 2 * DAY, 7 * DAY, 14 * DAY), steps(TimeScale.MONTHS));
            case INSTANTS -> DoubleStream.concat(withinDay, steps(TimeScale.DAYS));
            case CLOCK -> DoubleStream.concat(withinDay, round(DAY, 12));
        };
    }

    /** 1, 2, 5, 10, 20 and so on times a unit. */
    private static DoubleStream round(double unit, int decades) {
        return DoubleStream.iterate(1, ten -> 10 * ten)
                .limit(decades)
                .flatMap(ten -> DoubleStream.of(ten * unit, 2 * ten * unit, 5 * ten * unit));
    }

    /** Times of day have their date below them where it changes. */
    private static List<Tick> multiples(TimeScale scale, double step, Range ends) {
        boolean dates = scale != TimeScale.CLOCK, months = dates && step >= MONTH;
        TimeScale shown = !dates || step < DAY
                ? scale
                : step >= YEAR ? TimeScale.YEARS : months ? TimeScale.MONTHS : TimeScale.DAYS;
        List<Tick> ticks = new ArrayList<>();
        double start = months ? -1970 * YEAR : 0;
        String date = "";
        for (long k = (long) Math.floor((ends.low() - start) / step); start + (k - 1) * step <= ends.high(); k++) {
            double at = months
                    ? DAY
                            * LocalDate.of(0, 1, 1)
                                    .plusMonths(k * Math.round(step / MONTH))
                                    .toEpochDay()
                    : k * step;
            if (at < ends.low() || at > ends.high()) continue;
            String[] parts = shown.text(at).split(" ", 2);
            ticks.add(new Tick(
                    at, parts.length == 1 ? parts[0] : parts[0].equals(date) ? parts[1] : parts[1] + "\n" + parts[0]));
            date = parts[0];
        }
        return ticks;
    }
}
