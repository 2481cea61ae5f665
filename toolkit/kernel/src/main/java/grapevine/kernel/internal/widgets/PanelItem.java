package grapevine.kernel.internal.widgets;

import com.google.gson.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/**
 * One thing in a row of a {@link ControlPanel}, in its present state.
 *
 * @param name stands beside a control, and is given to the panel's listener
 * @param labels the options of a menu or a slider
 * @param index the chosen option; 1 for a switch that is on, and for an animation that asks for its next frame
 * @param text the words on a button, or HTML
 */
public record PanelItem(Kind kind, String name, List<String> labels, int index, String text, boolean disabled) {

    /** What an item is, with the type of its widget. */
    public enum Kind {
        BUTTON("Button"),
        MENU("Dropdown"),
        SLIDER("SelectionSlider"),
        SWITCH("Checkbox"),
        HTML("HTML"),
        ANIMATION("HTML");

        private final String widget;

        Kind(String widget) {
            this.widget = widget;
        }

        String widget() {
            return widget;
        }
    }

    /** Reads what an extension has described: a map with the names of the components, and the kind as its name. */
    public static PanelItem of(Map<?, ?> item) {
        return new PanelItem(
                Kind.valueOf((String) item.get("kind")),
                (String) item.get("name"),
                ((List<?>) item.get("labels")).stream().map(String::valueOf).toList(),
                (Integer) item.get("index"),
                (String) item.get("text"),
                (Boolean) item.get("disabled"));
    }

    /** The values of its widget. */
    Map<String, Object> values() {
        return switch (kind) {
            case BUTTON -> Map.of("description", text, "disabled", disabled);
            case MENU -> Map.of("description", name, "disabled", disabled, "_options_labels", labels, "index", index);
            case SLIDER ->
                Map.of(
                        "description",
                        name,
                        "disabled",
                        disabled,
                        "_options_labels",
                        labels,
                        "index",
                        index,
                        "continuous_update",
                        false);
            case SWITCH -> Map.of("description", name, "disabled", disabled, "value", index == 1, "indent", false);
            case HTML, ANIMATION -> Map.of("value", text);
        };
    }

    /** The index that the reader has chosen; empty if the change is another one. */
    OptionalInt chosen(JsonObject change) {
        if (kind == Kind.SWITCH && change.has("value"))
            return OptionalInt.of(change.get("value").getAsBoolean() ? 1 : 0);
        if (!change.has("index") || change.get("index").isJsonNull()) return OptionalInt.empty();
        int chosen = change.get("index").getAsInt();
        return chosen >= 0 && chosen < labels.size() ? OptionalInt.of(chosen) : OptionalInt.empty();
    }
}
