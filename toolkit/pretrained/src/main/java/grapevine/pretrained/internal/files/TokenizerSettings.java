package grapevine.pretrained.internal.files;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Applies tokenizer_config.json to tokenizer.json as transformers 5 does, or refuses it. Like that library, it ignores
 * add_bos_token, add_eos_token, do_basic_tokenize and never_split.
 *
 * <p>The other settings are treated as follows:
 *
 * <ul>
 *   <li>{@code do_lower_case}, {@code strip_accents} and {@code tokenize_chinese_chars} are used for BERT's WordPiece,
 *       unless {@code tokenizer_class} is generic.
 *   <li>{@code model_max_length} and {@code truncation_side} are used when a text is cut for its features.
 *   <li>{@code added_tokens_decoder} and special tokens are added if {@code tokenizer.json} lacks them.
 *   <li>{@code add_prefix_space} is ignored for the generic classes, and used if ByteLevel is the only pre-tokenizer.
 *       Otherwise it is refused if it contradicts {@code tokenizer.json}.
 *   <li>{@code split_special_tokens}, and another {@code cls_token}, {@code sep_token} or {@code unk_token}, are
 *       refused.
 *   <li>{@code legacy}, {@code padding_side} and {@code chat_template} are ignored.
 * </ul>
 */
final class TokenizerSettings {
    /** The classes that take tokenizer.json as it is. */
    private static final Set<String> GENERIC = Set.of("PreTrainedTokenizer", "TokenizersBackend");

    private static final List<String> NAMED =
            List.of("bos_token", "eos_token", "unk_token", "sep_token", "pad_token", "cls_token", "mask_token");
    private static final List<String> FLAGS = List.of("single_word", "lstrip", "rstrip", "normalized", "special");
    private static final String PREFIX = "add_prefix_space";

    private final Json settings, file;
    private final boolean generic;
    private boolean changed;

    /** For a model and its tokenizer.json, which {@link #apply} changes. */
    TokenizerSettings(ModelFolder folder, Json file) {
        this.file = file;
        settings = folder.json(ModelFolder.TOKENIZER_CONFIG);
        if (settings.has("entries")) throw settings.refused("a JSON object", "a list");
        String type =
                settings.text("tokenizer_class", folder.json(ModelFolder.CONFIG).text("tokenizer_class", ""));
        generic = !folder.has(ModelFolder.TOKENIZER_CONFIG)
                || GENERIC.contains(type.replaceFirst("Fast$", ""))
                || (type.isEmpty() && folder.architecture() == Architecture.LLAMA);
    }

    /** Whether a long text loses its beginning instead of its end. */
    boolean cutsLeft() {
        boolean stored = file.object("truncation").text("direction", "").equals("Left");
        String side = settings.text("truncation_side", stored ? "left" : "right");
        if (!side.equals("left") && !side.equals("right"))
            throw settings.refused("left or right as truncation_side", side);
        return side.equals("left");
    }

    /** Changes the tokenizer, and says whether there was anything to change. */
    boolean apply() {
        if (settings.flag("split_special_tokens", false)) throw settings.refused("false as split_special_tokens", true);
        Json model = file.object("model");
        if (!generic
                && model.text("type", model.has("max_input_chars_per_word") ? "WordPiece" : "")
                        .equals("WordPiece")) {
            normalise();
            requireMarks();
        } else if (!generic && settings.has(PREFIX)) prefix(settings.flag(PREFIX, false));
        addTokens();
        return changed;
    }

    private void normalise() {
        JsonObject normalizer = new JsonObject();
        normalizer.addProperty("type", "BertNormalizer");
        normalizer.addProperty("clean_text", true);
        normalizer.addProperty("handle_chinese_chars", settings.flag("tokenize_chinese_chars", true));
        boolean lower = settings.flag("do_lower_case", true);
        normalizer.addProperty("lowercase", lower);
        normalizer.addProperty("strip_accents", settings.flag("strip_accents", lower));
        Json before = file.object("normalizer");
        if (!before.has("strip_accents") && before.has("lowercase")) // which it then follows
        before.json().addProperty("strip_accents", before.flag("lowercase", true));
        set(file.json(), "normalizer", normalizer);
    }

    /** BERT's marks have to be those of tokenizer.json. */
    private void requireMarks() {
        Json processor = file.object("post_processor");
        List<String> marks = processor.objects("single").stream()
                .filter(piece -> piece.has("SpecialToken"))
                .map(piece -> piece.object("SpecialToken").text("id", ""))
                .toList();
        if (processor.json().get("cls") instanceof JsonArray first
                && processor.json().get("sep") instanceof JsonArray last
                && !first.isEmpty()
                && !last.isEmpty()) marks = List.of(content(first.get(0)), content(last.get(0)));
        requireToken("cls_token", marks.size() == 2 ? marks.get(0) : "none");
        requireToken("sep_token", marks.size() == 2 ? marks.get(1) : "none");
        requireToken("unk_token", file.object("model").text("unk_token", "none"));
    }

    private void requireToken(String key, String used) {
        if (!settings.has(key)) return;
        String named = content(settings.json().get(key));
        if (!named.equals(used)) throw settings.refused("the " + key + " of tokenizer.json, " + used + ",", named);
    }

    /** Whether a text begins with a space. It can be changed if splitting into bytes is the only step. */
    private void prefix(boolean wanted) {
        List<Json> steps = file.object("pre_tokenizer").steps("pretokenizers");
        if (steps.size() == 1 && steps.get(0).text("type", "").equals("ByteLevel")) {
            set(steps.get(0).json(), PREFIX, new JsonPrimitive(wanted));
            return;
        }
        boolean adds = Stream.concat(file.object("normalizer").steps("normalizers").stream(), steps.stream())
                .anyMatch(TokenizerSettings::addsSpace);
        if (adds != wanted) throw settings.refused(adds + " as " + PREFIX + ", like tokenizer.json,", wanted);
    }

    private static boolean addsSpace(Json step) {
        return switch (step.text("type", "")) {
            case "Prepend" -> true;
            case "ByteLevel", "Metaspace" ->
                step.flag(PREFIX, true) && !step.text("prepend_scheme", "").equals("never");
            default -> false;
        };
    }

    /** Tokens that are never split. */
    private void addTokens() {
        Json numbered = settings.object("added_tokens_decoder");
        for (String id : numbered.keys())
            if (!id.matches("\\d{1,9}")) throw settings.refused("numbers in added_tokens_decoder", id);
        numbered.keys().stream()
                .sorted((one, other) -> Integer.parseInt(one) - Integer.parseInt(other))
                .forEach(id -> {
                    Json stated = numbered.object(id);
                    JsonObject token = added(content(stated.json()));
                    for (String flag : FLAGS)
                        if (stated.has(flag)) set(token, flag, new JsonPrimitive(stated.flag(flag, false)));
                });
        List<JsonElement> special = new ArrayList<>();
        for (String key : NAMED)
            if (settings.has(key)) special.add(settings.json().get(key));
        for (String key : List.of("additional_special_tokens", "extra_special_tokens")) {
            if (settings.json().get(key) instanceof JsonArray list) special.addAll(list.asList());
            else special.addAll(settings.object(key).json().asMap().values());
        }
        special.stream().map(this::content).filter(text -> !text.isEmpty()).forEach(this::added);
    }

    /** The entry of a token, which is added as a special one if there is none. The library finds its number. */
    private JsonObject added(String content) {
        for (Json token : file.objects("added_tokens"))
            if (token.text("content", "").equals(content)) return token.json();
        JsonObject token = new JsonObject();
        token.addProperty("id", 0);
        token.addProperty("content", content);
        for (String flag : FLAGS) token.addProperty(flag, flag.equals("special"));
        if (!file.has("added_tokens")) file.json().add("added_tokens", new JsonArray());
        file.json().getAsJsonArray("added_tokens").add(token);
        changed = true;
        return token;
    }

    /** A token is written as its text, or as an object with that text. */
    private String content(JsonElement token) {
        JsonElement text = token instanceof JsonObject object ? object.get("content") : token;
        if (text instanceof JsonPrimitive plain && plain.isString()) return plain.getAsString();
        throw settings.refused("a text for each special token", "something else");
    }

    private void set(JsonObject object, String key, JsonElement value) {
        changed |= !value.equals(object.get(key));
        object.add(key, value);
    }
}
