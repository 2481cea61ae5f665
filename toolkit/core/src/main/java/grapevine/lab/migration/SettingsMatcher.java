package grapevine.lab.migration;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Decides whether settings are those of a saved run, whichever version of the toolkit or of Java wrote them. */
final class SettingsMatcher {
    private final JsonObject experiment;

    /** Matches parts of this saved experiment. */
    SettingsMatcher(JsonObject experiment) {
        this.experiment = experiment;
    }

    /** Whether the chosen values and the defaults mean the same. */
    boolean matchesAll(JsonObject saved, JsonObject typed) {
        if (Format3.isMigrated(experiment) && !saved.getAsJsonObject("defaults").has("model"))
            typed.getAsJsonObject("defaults").remove("model"); // format 3 does not name the default model
        return matches(saved, typed);
    }

    /** Components may come in any order, and a missing one is null. */
    private boolean matches(JsonElement saved, JsonElement typed) {
        if (saved instanceof JsonObject one && typed instanceof JsonObject other) {
            if (Format3.isMigrated(experiment) && one.has("unnamed"))
                return matchesByName(one.get("unnamed").getAsString(), other);
            if (isHeldOut(one) && isHeldOut(other)) // OldData may have rounded a share up
            return one.get("share").getAsFloat() == other.get("share").getAsFloat()
                        && Stream.of("source", "seed").allMatch(name -> matches(one.get(name), other.get(name)));
            return Stream.concat(one.keySet().stream(), other.keySet().stream())
                    .distinct()
                    .allMatch(name -> matches(one.get(name), other.get(name)));
        }
        if (saved instanceof JsonArray one && typed instanceof JsonArray other)
            return one.size() == other.size()
                    && IntStream.range(0, one.size()).allMatch(k -> matches(one.get(k), other.get(k)));
        if (isFraction(saved) && isFraction(typed))
            return saved.getAsDouble() == typed.getAsDouble(); // Java 19 prints some with fewer digits
        return text(saved).equals(text(typed)); // as text, since a double cannot hold every seed
    }

    private static boolean isHeldOut(JsonObject json) {
        return new JsonPrimitive("HeldOut").equals(json.get("record")) && !json.has("typed");
    }

    private static boolean isFraction(JsonElement json) {
        return json instanceof JsonPrimitive number
                && number.isNumber()
                && number.getAsString().contains(".");
    }

    private static String text(JsonElement json) {
        return Objects.requireNonNullElse(json, JsonNull.INSTANCE).toString();
    }

    /** Of the user's own parts, format 3 holds only the class name, and the arguments in the text of the call. */
    private boolean matchesByName(String name, JsonObject typed) {
        String type = typed.get(typed.has("unnamed") ? "unnamed" : "record").getAsString();
        if (!type.equals(name) && !type.endsWith("." + name)) return false;
        List<String> values =
                typed.asMap().values().stream().map(JsonElement::toString).toList();
        List<List<String>> calls = Pattern.compile("new " + Pattern.quote(name) + "\\(([-\\d.E, ]+)\\)")
                .matcher(experiment.get("call").getAsString())
                .results()
                .map(call -> List.of(call.group(1).split(", ", -1)))
                .toList();
        return typed.has("unnamed") || calls.isEmpty() || calls.stream().anyMatch(values::containsAll);
    }
}
