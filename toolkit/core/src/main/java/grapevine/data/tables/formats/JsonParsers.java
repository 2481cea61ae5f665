package grapevine.data.tables.formats;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import grapevine.data.tables.Cells;
import java.io.IOException;

/** Opens a JSON file within limits, as often as it is needed, and words the errors of its syntax. */
record JsonParsers(TableInput input) {
    private static final int MAX_DEPTH = 100, MAX_TEXT = 20_000_000, MARGIN = 16;

    interface Pass<T> {
        T over(JsonParser json, TextFile text) throws IOException;
    }

    private static JsonFactory factory(boolean uniqueKeys) {
        return JsonFactory.builder()
                .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS) // Python writes NaN
                .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS, JsonReadFeature.ALLOW_TRAILING_COMMA)
                .configure(StreamReadFeature.STRICT_DUPLICATE_DETECTION, uniqueKeys)
                .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
                .streamReadConstraints(StreamReadConstraints.builder()
                        .maxNestingDepth(MAX_DEPTH)
                        .maxStringLength(MAX_TEXT)
                        .build())
                .build();
    }

    /** Whether a file with these first characters is JSON. A header such as {@code [mm],label} is not. */
    static boolean isJson(String name, String head, boolean whole) throws IOException {
        String start =
                head.replaceFirst("^(?:\\s*+(?://|```).*+){0,100}+\\s*+", ""); // comments, or a fence of Markdown
        if (!start.startsWith("{") && !start.startsWith("[")) return false;
        if (start.matches("(?s)\\[\\s*\\{\\s*[\"'].*|\\{\\s*[\"'][^\\n]*\\n\\s*\\{.*"))
            return true; // even if it is faulty
        if (name.matches("(?i).*\\.(jsonl?|ndjson)(\\.gz)?") && !start.matches("(?s)\\[\\p{L}.*")) return true;
        try (JsonParser json = factory(false).createParser(start)) {
            for (JsonToken token = json.nextToken(); token != null; token = json.nextToken()) {
                if (!token.isStructStart()) return false;
                json.skipChildren();
            }
            return true;
        } catch (StreamConstraintsException tooDeep) {
            return true;
        } catch (JsonProcessingException e) {
            return !whole && e.getLocation().getCharOffset() >= start.length() - MARGIN; // only the head ends there
        }
    }

    /** Runs a pass with a parser on the first token. To find keys that come twice, it has to keep them all. */
    <T> T read(boolean uniqueKeys, Pass<T> pass) throws IOException {
        try (TextFile text = new TextFile(input.file());
                JsonParser json = factory(uniqueKeys).createParser(text.reader(input))) {
            try {
                json.nextToken();
                return pass.over(json, text);
            } catch (JsonProcessingException e) {
                throw new IllegalArgumentException(explanation(e, json.currentLocation()), e);
            }
        }
    }

    private String explanation(JsonProcessingException e, JsonLocation at) {
        String place = input.name() + " line " + at.getLineNr(), reason = e.getOriginalMessage();
        if (e instanceof StreamConstraintsException)
            return place + " needs JSON with at most " + MAX_DEPTH + " levels and " + MAX_TEXT
                    + " characters in a text, got " + reason.replaceFirst("\\) exceeds.*", ")") + "; save a flat table";
        if (reason.startsWith("Duplicate field"))
            return place + " needs different keys in an object, got "
                    + Cells.shown(reason.replaceFirst("(?s)[^']*'(.*)'", "$1")) + " twice; rename or remove one";
        if (reason.contains("end-of-input"))
            return place + " needs more JSON, got the end of the file; copy the file again";
        return place + " needs JSON at character " + at.getColumnNr() + ", got "
                + Cells.shown(reason.replaceFirst("(?s)(: | \\(code ).*", "").replace("('", "'")) + "; correct it";
    }
}
