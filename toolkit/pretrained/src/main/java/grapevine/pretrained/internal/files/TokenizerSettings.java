package grapevine.pretrained.internal.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Applies tokenizer_config.json to tokenizer.json as transformers 5 does, or refuses it. The generic classes take
 * tokenizer.json as it is, and so does a model without settings. Every other class takes only its vocabulary and its
 * special tokens, and has steps of its own, which tokenizer-classes.json lists.
 */
final class TokenizerSettings {
    private static final Set<String> GENERIC = Set.of("PreTrainedTokenizer", "TokenizersBackend");
    private static final String CLASSES = "tokenizer-classes.json", NUMBERED = "added_tokens_decoder";
    private static final List<String> NAMED =
            List.of("bos_token", "eos_token", "unk_token", "sep_token", "pad_token", "cls_token", "mask_token");
    private static final List<String> FLAGS = List.of("single_word", "lstrip", "rstrip", "normalized", "special");

    private final ModelFolder folder;
    private final Json settings, file;
    private boolean changed;

    /** For a model and its tokenizer.json, which {@link #apply} changes. */
    TokenizerSettings(ModelFolder folder, Json file) {
        this.folder = folder;
        this.file = file;
        settings = folder.json(ModelFolder.TOKENIZER_CONFIG).known(ModelFolder.TOKENIZER_CONFIG);
    }

    /** Whether a long text loses its beginning instead of its end. */
    boolean cutsLeft() {
        boolean stored = file.object("truncation").text("direction", "").equals("Left");
        String side = settings.text("truncation_side", stored ? "left" : "right");
        if (!side.equals("left") && !side.equals("right"))
            throw settings.refused("left or right as truncation_side", side);
        return side.equals("left");
    }

    /** Whether decoded texts lose the spaces before punctuation. */
    boolean cleansUp() {
        return settings.flag("clean_up_tokenization_spaces", false)
                && !modelType().equals("BPE");
    }

    /** Changes the tokenizer, and says whether a text may get other tokens by that. */
    boolean apply() {
        String type = className();
        if (GENERIC.contains(type)) requireOneTokenType();
        else rebuild(type);
        if (!file.has("added_tokens")) file.json().add("added_tokens", new JsonArray());
        addTokens(type);
        if (!settings.has(NUMBERED)) requireNoOthers();
        int positions = folder.config().size("max_position_embeddings", 0);
        return changed || (!settings.has("model_max_length") && settings.number("max_len", positions) < positions);
    }

    /** A generic class passes the types of its template on only if the settings name them. */
    private void requireOneTokenType() {
        Json inputs = settings.get("model_input_names");
        if (!inputs.isList()
                || inputs.list().stream().noneMatch(name -> name.text().equals("token_type_ids"))) return;
        for (Json step : file.object("post_processor").steps("processors"))
            for (Json piece : step.objects("single"))
                for (String kind : piece.keys())
                    if (piece.object(kind).number("type_id", 0) != 0)
                        throw step.refused("0 as each type_id of a single text", piece.json());
    }

    private String className() {
        if (!folder.has(ModelFolder.TOKENIZER_CONFIG)) return "TokenizersBackend";
        String usual =
                switch (folder.architecture()) {
                    case GPT2 -> "GPT2Tokenizer";
                    case BERT, DISTILBERT -> "BertTokenizer";
                    default -> "TokenizersBackend";
                };
        String type = settings.text("tokenizer_class", folder.config().text("tokenizer_class", usual))
                .replaceFirst("Fast$", "");
        boolean misnamed = type.equals("LlamaTokenizer")
                && Stream.of("pre_tokenizer", "decoder", "post_processor")
                        .anyMatch(step -> file.object(step).json().toString().contains("\"ByteLevel\""));
        return misnamed ? "TokenizersBackend" : type;
    }

    /** Early files do not name the type of their vocabulary. */
    private String modelType() {
        Json model = file.object("model");
        return model.text(
                "type", model.has("merges") ? "BPE" : model.get("vocab").isList() ? "Unigram" : "WordPiece");
    }

    /** Replaces the steps of tokenizer.json by those of a class. */
    private void rebuild(String type) {
        Json classes = Json.parse("Bug:", CLASSES, KnownKeys.resource(CLASSES).getBytes(UTF_8));
        Json kind = classes.get(classes.keys().stream()
                .filter(type::matches)
                .findFirst()
                .orElseThrow(() -> settings.refused(
                        "a tokenizer_class whose steps are known, or TokenizersBackend for those of tokenizer.json,",
                        type)));
        if (!kind.text("type", "").equals(modelType()))
            throw file.refused("a " + kind.text("type", "") + " model for " + type, modelType());
        kind.get("defaults").json().asMap().forEach(settings.json().asMap()::putIfAbsent);
        kind = filled(kind, type);
        Json before = file.object("normalizer");
        if (!before.has("strip_accents") && before.has("lowercase")) // which it then follows
        before.json().addProperty("strip_accents", before.flag("lowercase", true));
        kind.get("steps").json().asMap().forEach((step, value) -> set(file.json(), step, value));
        kind.get("model")
                .json()
                .asMap()
                .forEach((key, value) -> set(file.object("model").json(), key, value));
        file.json().add("decoder", kind.get("decoder").json());
        if (kind.has("marks")) requireMarks(kind.get("marks").list());
    }

    /** A class with this model's settings instead of the words that begin with $. */
    private Json filled(Json kind, String type) {
        boolean lower = settings.flag("do_lower_case", true),
                space = settings.flag("add_prefix_space", type.equals("LlamaTokenizer"));
        boolean once = type.equals("LlamaTokenizer") && !settings.flag("legacy", false); // and not after special tokens
        String precompiled = file.object("normalizer").steps("normalizers").stream()
                .filter(step -> step.text("type", "").equals("Precompiled"))
                .map(step -> step.json().toString())
                .findFirst()
                .orElse("null");
        String text = kind.json()
                .toString()
                .replace("\"$lowercase\"", String.valueOf(lower))
                .replace("\"$accents\"", String.valueOf(settings.flag("strip_accents", lower)))
                .replace("\"$chinese\"", String.valueOf(settings.flag("tokenize_chinese_chars", true)))
                .replace("\"$space\"", String.valueOf(space))
                .replace("\"$spaces\"", space ? "1" : "0")
                .replace("$scheme", !space ? "never" : once ? "first" : "always")
                .replace("\"$precompiled\"", precompiled);
        return Json.parse("Bug:", CLASSES, text.getBytes(UTF_8));
    }

    /** The tokens that these two keys name have to be the marks around a text in tokenizer.json. */
    private void requireMarks(List<Json> keys) {
        Json processor = file.object("post_processor");
        List<String> marks = processor.objects("single").stream()
                .filter(piece -> piece.has("SpecialToken"))
                .map(piece -> piece.object("SpecialToken").text("id", ""))
                .toList();
        if (processor.has("cls"))
            marks = Stream.of("cls", "sep")
                    .flatMap(key -> processor.get(key).list().stream().limit(1))
                    .map(Json::text)
                    .toList();
        for (int k = 0; k < 2; k++) requireToken(keys.get(k).text(), marks.size() == 2 ? marks.get(k) : "none");
        if (modelType().equals("WordPiece"))
            requireToken("unk_token", file.object("model").text("unk_token", "none"));
    }

    private void requireToken(String key, String used) {
        Json overruling = settings.has(NUMBERED) ? settings : folder.json(ModelFolder.SPECIAL_TOKENS);
        Json named = (overruling.has(key) ? overruling : settings).get(key);
        if (!content(named).equals(used))
            throw named.refused("the " + key + " of tokenizer.json, " + used + ",", content(named));
    }

    /** Tokens that are never split. If the settings number them, only a generic class keeps others. */
    private void addTokens(String type) {
        Json numbered = settings.object(NUMBERED);
        for (String id : numbered.keys())
            if (!id.matches("\\d{1,9}")) throw settings.refused("numbers in " + NUMBERED, id);
        List<Json> stated = numbered.keys().stream()
                .sorted(Comparator.comparing(Integer::valueOf))
                .map(numbered::object)
                .toList();
        List<Json> special = special(settings);
        List<String> kept = Stream.concat(stated.stream(), special.stream())
                .map(TokenizerSettings::content)
                .toList();
        if (!GENERIC.contains(type) && settings.has(NUMBERED))
            for (Json token : file.objects("added_tokens"))
                if (!kept.contains(content(token))) changed |= added().remove(token.json());
        for (Json token : stated) add(token, token.flag("special", false));
        for (Json token : special)
            if (type.equals("Qwen2Tokenizer"))
                add(token.isObject() ? token.get("content") : token, true); // without its flags
            else if (find(content(token)) == null) add(token, true);
    }

    /** The special tokens that a file names, in the order in which they get their numbers. */
    private static List<Json> special(Json settings) {
        List<Json> all = new ArrayList<>();
        Stream.concat(NAMED.stream(), settings.keys().stream())
                .filter(key -> key.matches("(?!add_[be]os_)\\w+_token") && settings.has(key))
                .forEach(key -> all.add(settings.get(key)));
        for (String key :
                List.of("model_specific_special_tokens", "extra_special_tokens", "additional_special_tokens")) {
            Json more = settings.get(key);
            all.addAll(
                    more.isList()
                            ? more.list()
                            : settings.object(key).keys().stream()
                                    .map(more::get)
                                    .toList());
            if (more.isList() && !more.list().isEmpty()) break; // the last key is an earlier name of the second
        }
        return all.stream().filter(token -> !content(token).isEmpty()).toList();
    }

    /** Two files of earlier versions count if the settings number no tokens. The model's checksum does not cover them. */
    private void requireNoOthers() {
        Json numbers = folder.json(ModelFolder.ADDED_TOKENS);
        for (String token : numbers.keys())
            if (find(token) == null) throw numbers.refused("only the added tokens of tokenizer.json", token);
        for (Json token : special(folder.json(ModelFolder.SPECIAL_TOKENS).known(ModelFolder.SPECIAL_TOKENS)))
            if (find(content(token)) == null)
                throw token.refused("only the added tokens of tokenizer.json", content(token));
    }

    private JsonArray added() {
        return file.json().getAsJsonArray("added_tokens");
    }

    /** The entry of an added token; null if there is none. */
    private JsonObject find(String content) {
        for (Json token : file.objects("added_tokens"))
            if (token.text("content", "").equals(content)) return token.json();
        return null;
    }

    /** Adds a token, or replaces its flags. The library finds its number. */
    private void add(Json stated, boolean special) {
        JsonObject token = find(content(stated));
        if (token == null) {
            token = new JsonObject();
            token.addProperty("id", 0);
            token.addProperty("content", content(stated));
            added().add(token);
        }
        for (String flag : FLAGS) {
            boolean usual = flag.equals(special ? "special" : "normalized");
            set(token, flag, new JsonPrimitive(stated.isObject() ? stated.flag(flag, usual) : usual));
        }
    }

    /** A token is written as its text, or as an object with that text. */
    private static String content(Json token) {
        return (token.isObject() ? token.get("content") : token).string();
    }

    private void set(JsonObject object, String key, JsonElement value) {
        changed |= !value.equals(object.get(key));
        object.add(key, value);
    }
}
