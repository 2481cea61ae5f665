package grapevine.charts.figure;

import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import grapevine.charts.json.ArrayNode;
import grapevine.charts.json.JsonNode;
import grapevine.charts.json.ObjectNode;
import java.math.BigInteger;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tech.tablesaw.plotly.components.Figure;
import tech.tablesaw.plotly.traces.Trace;

/**
 * Turns a tablesaw figure into strict JSON.
 *
 * <p>tablesaw writes JavaScript: bare keys, trailing commas, numbers as strings, NaN, and names escaped as HTML. Here
 * numbers are numbers, what is not finite is null, and names are as the user wrote them.
 */
public final class StrictJson {

    /** What Gson's lenient reader would get wrong: a text, a trailing comma, or a number that is not finite. */
    private static final Pattern TOKEN = Pattern.compile(
            "(?s)\"(?:[^\"\\\\]++|\\\\.)*+\"|'(?:[^'\\\\]++|\\\\.)*+'|,(?=\\s*+[]}])|[-+]?\\b(?:NaN|Infinity)\\b");

    private static final Pattern ESCAPE = Pattern.compile("(?s)(\\\\[\"'\\\\/bfnrtu])|\\\\(.)");
    private static final Pattern WHOLE = Pattern.compile("-?\\d+");
    private static final Set<String> NUMERIC = Set.of("dtick", "tick0", "nticks", "opacity", "scaleratio");
    private static final Pattern UNESCAPED = Pattern.compile("(?m)^ *(name|title): '.*',?$");
    private static final Set<String> ESCAPED = Set.of("title", "name");

    private StrictJson() {}

    /** The figure as {@code {"data": [...], "layout": {...}}}. */
    public static ObjectNode of(Figure figure) {
        if (figure instanceof JsonFigure strict) return strict.json;
        ObjectNode json = new ObjectNode();
        ArrayNode data = json.putArray("data");
        json.set("layout", new ObjectNode());
        if (figure.getLayout() != null)
            json.set("layout", read(figure.getLayout().asJavascript()));
        Trace[] traces = figure.getTraces();
        for (int i = 0; i < traces.length; i++) data.add(trace(traces[i], i, json.get("layout")));
        return json;
    }

    private static JsonNode trace(Trace trace, int index, JsonNode layout) {
        ObjectNode json = read(trace.asJavascript(index));
        if (trace.name() != null) json.put("name", trace.name());
        for (String axis : new String[] {"x", "y"})
            if (!layout.at("/" + axis + "axis/type").asText().equals("category")) {
                JsonNode texts = json.path(axis);
                json.replace(axis, numbers(json.get(axis)));
                for (int i = 0; i < texts.size(); i++)
                    if (json.path(axis).path(i).isNull()
                            && texts.path(i).asText().endsWith("Infinity")) FigureBuilder.countInfinite(json);
            }
        return json;
    }

    /** Reads an object as JavaScript writes it, such as {@code var layout = {width: 720};}. */
    public static ObjectNode read(String javascript) {
        String literal = UNESCAPED
                .matcher(javascript.substring(javascript.indexOf('{'), javascript.lastIndexOf('}') + 1))
                .replaceAll(line -> Matcher.quoteReplacement(line.group().replace("\\", "\\\\")));
        try {
            return (ObjectNode) clean(
                    "",
                    JsonNode.of(JsonParser.parseString(TOKEN.matcher(literal)
                            .replaceAll(token -> Matcher.quoteReplacement(forGson(token.group()))))));
        } catch (JsonParseException e) {
            throw new IllegalArgumentException(
                    "Chart.of(figure) needs names and titles that JavaScript can read, got " + literal, e);
        }
    }

    private static String forGson(String token) {
        if (token.equals(",")) return "";
        if (!token.startsWith("\"") && !token.startsWith("'")) return "null";
        return token.contains("\\") ? ESCAPE.matcher(token).replaceAll("$1$2") : token;
    }

    /** Cleans a tree in place. */
    private static JsonNode clean(String key, JsonNode node) {
        if (node instanceof ObjectNode object)
            for (Map.Entry<String, JsonNode> field : object.properties())
                object.set(field.getKey(), clean(field.getKey(), field.getValue()));
        if (node instanceof ArrayNode array)
            for (int i = 0; i < array.size(); i++) array.set(i, clean("", array.path(i)));
        if (node.isTextual() && NUMERIC.contains(key)) return number(node);
        if (node.isTextual() && ESCAPED.contains(key)) return JsonNode.of(plain(node.asText()));
        if (!node.isNumber()) return node;
        return WHOLE.matcher(node.asText()).matches()
                ? JsonNode.of(new BigInteger(node.asText()))
                : FigureBuilder.number(node.asDouble());
    }

    private static String plain(String escaped) {
        return escaped.replace("&lt;", "<")
                .replace("&gt;", ">")
                .replace("&#34;", "\"")
                .replace("&quot;", "\"")
                .replace("&#39;", "'")
                .replace("&amp;", "&");
    }

    /** The array with numbers in place of their texts, or as it is when one of its texts is not a number. */
    private static JsonNode numbers(JsonNode texts) {
        if (!texts.isArray()) return texts;
        ArrayNode numbers = new ArrayNode();
        for (JsonNode text : texts) {
            JsonNode number = number(text);
            if (number.isTextual()) return texts;
            numbers.add(number);
        }
        return numbers;
    }

    private static JsonNode number(JsonNode text) {
        try {
            return text.isTextual() ? FigureBuilder.number(Double.parseDouble(text.asText())) : text;
        } catch (NumberFormatException notANumber) {
            return text;
        }
    }
}
