package grapevine.charts.tidy;

/** How a plot draws its numbers. */
public enum PlotKind {
    /** Lines, with bands as their intervals. */
    LINES("lines()"),
    /** Dots that lines join, with error bars as their intervals. */
    JOINED_DOTS("lines()"),
    DOTS("dots()"),
    BARS("bars()"),
    STACKED_BARS("stackedBars()"),
    BOXES("boxes()"),
    HISTOGRAM("histogram()"),
    DENSITY("density()"),
    HEAT_MAP("heatMap()");

    /** The call that chooses it. */
    public final String call;

    PlotKind(String call) {
        this.call = call;
    }

    /** Whether it shows a single column, in bins. */
    public boolean hasBins() {
        return this == HISTOGRAM || this == DENSITY;
    }

    /** Whether its shapes rise from 0. */
    public boolean hasBars() {
        return this == BARS || this == STACKED_BARS || hasBins();
    }

    /** What it shows of the numbers that these words follow, given the words for an interval, which not all kinds have. */
    public String summary(String interval) {
        return this == BOXES ? "median and quartiles of " : this == STACKED_BARS ? "mean of " : interval;
    }

    /** Whether its shapes have a width. */
    public boolean isWide() {
        return hasBars() || this == BOXES;
    }
}
