package grapevine.pretrained.internal.export;

import static grapevine.base.Records.require;

import grapevine.pretrained.internal.export.Operator.Argument;
import grapevine.pretrained.internal.files.Json;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads the arguments of a call as the operator's signature types them. No string of the file is kept. */
final class ArgumentReader {
    private static final int MAX_LIST = 1000;
    private static final List<String> WORDS =
            List.of("none", "tanh", "same", "valid", "constant", "reflect", "replicate", "circular");

    /** TorchScript's codes of contiguous, channels last, the same in 3-d, and preserve, which files count from 1. */
    private static final List<Integer> MEMORY_FORMATS = List.of(0, 2, 3, 1);

    private static final int STRIDED = 7; // the layout of dense tensors

    private final Operator operator;
    private final Scope scope;

    ArgumentReader(Operator operator, Scope scope) {
        this.operator = operator;
        this.scope = scope;
    }

    /** All arguments by name, with the defaults of those that are not given. */
    Map<String, Object> read(Json inputs) {
        Map<String, Json> given = new HashMap<>();
        for (Json input : inputs.list())
            given.put(input.get("name").text(), input.get("arg").only());
        Map<String, Object> arguments = new LinkedHashMap<>();
        for (Argument argument : operator.arguments()) {
            Json json = given.remove(argument.name());
            arguments.put(argument.name(), json == null ? standard(argument) : read(argument, json));
        }
        require(
                given.isEmpty(),
                "it calls " + operator.name() + " with unknown arguments, "
                        + Json.shown(given.keySet().toString()));
        return Collections.unmodifiableMap(arguments);
    }

    private Object standard(Argument argument) {
        String text = argument.standard();
        require(text != null, "it is damaged: it calls " + operator.name() + " without " + argument.name());
        if (text.equals("None")) return null;
        if (text.equals("[]")) return List.of();
        if (argument.type().equals("bool")) return text.equals("True");
        if (argument.type().equals("str")) return text.replace("\"", "");
        if (!text.matches("-?\\d+")) return Double.valueOf(text);
        Size size = Size.of(Long.parseLong(text));
        return argument.length() > 0 ? Collections.nCopies(argument.length(), size) : size;
    }

    private Object read(Argument argument, Json json) {
        if (json.key().equals("as_none") && argument.optional()) return null;
        String type = argument.type();
        boolean orNumber = argument.name().equals("other") && operator.kind() == Operator.Kind.ELEMENTWISE;
        if (type.equals("Tensor") && orNumber && !json.key().equals("as_tensor")) type = "Scalar";
        return switch (type + " " + json.key()) {
            case "Tensor as_tensor" -> scope.tensor(json);
            case "Tensor[] as_tensors", "Tensor?[] as_tensors" ->
                list(json).stream().map(scope::tensor).toList();
            case "Tensor?[] as_optional_tensors" ->
                list(json).stream()
                        .map(Json::only)
                        .map(part -> part.key().equals("as_none") ? null : scope.tensor(part))
                        .toList();
            case "int as_int", "Scalar as_int" -> Size.of(json.integer());
            case "int as_sym_int", "Scalar as_sym_int" -> scope.size(json);
            case "int[] as_int" -> Collections.nCopies(Math.max(1, argument.length()), Size.of(json.integer()));
            case "int[] as_ints" ->
                list(json).stream().map(part -> Size.of(part.integer())).toList();
            case "int[] as_sym_ints" -> list(json).stream().map(scope::size).toList();
            case "float as_float", "float as_int", "Scalar as_float" -> json.anyNumber();
            case "float[] as_floats", "float[] as_ints" ->
                list(json).stream().map(Json::anyNumber).toList();
            case "bool as_bool", "Scalar as_bool" -> json.flag();
            case "str as_string" -> argument.name().equals("equation") ? Equation.of(json.text()) : word(json);
            case "ScalarType as_scalar_type" -> ElementType.of(json);
            case "MemoryFormat as_memory_format" -> memoryFormat(json);
            case "Device as_device" -> null; // the device of the examples is used
            case "Layout as_layout" -> {
                require(json.integer() == STRIDED, "it makes a sparse tensor");
                yield null;
            }
            default ->
                throw new IllegalArgumentException("it calls " + operator.name() + " with " + Json.shown(json.key())
                        + " for " + argument.name() + ", which takes " + argument.type());
        };
    }

    private static List<Json> list(Json json) {
        List<Json> list = json.list();
        json.expect(list.size() <= MAX_LIST, "a list of at most " + MAX_LIST);
        return list;
    }

    private String word(Json json) {
        int index = WORDS.indexOf(json.text());
        require(index >= 0, "it calls " + operator.name() + " with the unknown option " + Json.shown(json.text()));
        return WORDS.get(index);
    }

    private static Size memoryFormat(Json json) {
        long code = json.integer();
        json.expect(code >= 1 && code <= MEMORY_FORMATS.size(), "a memory format");
        return Size.of(MEMORY_FORMATS.get((int) code - 1));
    }
}
