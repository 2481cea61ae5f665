package grapevine.charts.tidy;

import grapevine.base.stored.Persistent;
import java.util.List;

/**
 * Something that a sweep varies.
 *
 * @param key under which further values are added; it is the name, except in some stored pictures
 */
@Persistent("pictures")
public record Factor(String key, String name, List<Level> levels) {
    public static final String SETTING = "setting", ALGORITHM = PlotRoles.ALGORITHM;

    /** A factor whose values are names. */
    public static Factor of(String name, List<String> values) {
        return new Factor(name, name, values.stream().map(Level::category).toList());
    }

    public List<String> names() {
        return levels.stream().map(Level::name).toList();
    }

    public boolean isSettingOrAlgorithm() {
        return key.equals(SETTING) || key.equals(ALGORITHM);
    }
}
