package grapevine.pretrained.internal.files;

import com.google.gson.JsonElement;
import com.google.gson.JsonPrimitive;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/**
 * Checks a tokenizer.json before the native library sees it. That library reports most faults, but at some it ends the
 * process. Steps that could lead to these are refused here.
 */
final class TokenizerFile {
    private static final int MAX_BYTES = 1 << 25, MAX_DEPTH = 16;

    /** What SentencePiece's converters replace: runs of spaces. Other expressions could match an empty text. */
    private static final Set<String> REPLACED = Set.of(" {2,}", " +", "\\s+", "\\s{2,}|[\\n\\r\\t]");

    private TokenizerFile() {}

    static Json read(ModelFolder folder) {
        folder.require(ModelFolder.TOKENIZER);
        Json file = Json.read(folder.name(), folder.path(), ModelFolder.TOKENIZER, MAX_BYTES);
        requirePlain(file, file.json(), 0);
        return file;
    }

    /** Whether the model's settings give other tokens than this file alone. */
    static boolean isAdjusted(ModelFolder folder) {
        try {
            Json file = read(folder);
            TokenizerSettings settings = new TokenizerSettings(folder, file);
            return settings.apply() || settings.cutsLeft();
        } catch (IllegalArgumentException refused) {
            return true; // so no stored features are found, and making the tokenizer reports it
        }
    }

    /** The file as well-formed JSON, without its settings for padding and truncation. */
    static String checked(Json file) {
        file.json().remove("padding");
        file.json().remove("truncation");
        Json model = file.object("model");
        if (model.has("merges")) {
            String prefix = model.text("continuing_subword_prefix", "");
            if (!prefix.isEmpty()) throw model.refused("no prefix for merged tokens", prefix);
            if (model.number("dropout", 0) != 0) throw model.refused("no dropout", model.number("dropout", 0));
        }
        file.object("normalizer").steps("normalizers").forEach(TokenizerFile::checkNormalizer);
        List<Json> marking = file.object("post_processor").steps("processors").stream()
                .filter(step -> !step.text("type", "").equals("ByteLevel"))
                .toList();
        if (marking.size() > 1) throw file.refused("one step that adds special tokens", marking.size());
        marking.forEach(TokenizerFile::checkTemplate);
        for (Json step : file.object("decoder").steps("decoders"))
            if (step.number("stop", 0) != 0) throw step.refused("a decoder that keeps the end of a text", "a stop");
        return file.json().toString();
    }

    private static void requirePlain(Json file, JsonElement value, int depth) {
        if (depth > MAX_DEPTH) throw file.refused("at most " + MAX_DEPTH + " levels", "more");
        if (value instanceof JsonPrimitive number && number.isNumber() && !Double.isFinite(number.getAsDouble()))
            throw file.refused("finite numbers", number);
        Collection<JsonElement> parts = value.isJsonObject()
                ? value.getAsJsonObject().asMap().values()
                : value.isJsonArray() ? value.getAsJsonArray().asList() : List.of();
        for (JsonElement part : parts) requirePlain(file, part, depth + 1);
    }

    private static void checkNormalizer(Json step) {
        String type = step.text("type", "");
        if (type.equals("Precompiled") && !CharacterMap.isIntact(step.text("precompiled_charsmap", "")))
            throw step.refused("an intact precompiled_charsmap", "a damaged one");
        if (type.equals("Prepend") && step.text("prepend", "").isEmpty())
            throw step.refused("a text to prepend", "none");
        Json pattern = step.object("pattern");
        if (type.equals("Replace")
                && pattern.text("String", "").isEmpty()
                && !REPLACED.contains(pattern.text("Regex", "")))
            throw step.refused("a text or spaces to replace", pattern.json());
    }

    /** The template for one text must name that text once, and otherwise tokens that it defines. */
    private static void checkTemplate(Json step) {
        if (!step.has("single")) return;
        int texts = 0;
        for (Json piece : step.objects("single")) {
            boolean text = piece.has("Sequence");
            String id = piece.object(text ? "Sequence" : "SpecialToken").text("id", "");
            if (text ? !id.equals("A") : !step.object("special_tokens").has(id))
                throw step.refused("a template of the text and its special tokens", piece.json());
            if (text) texts++;
        }
        if (texts != 1) throw step.refused("a template with the text once", texts + " times");
    }
}
