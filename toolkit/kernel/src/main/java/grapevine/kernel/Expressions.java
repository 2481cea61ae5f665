package grapevine.kernel;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import grapevine.kernel.internal.jshell.Failure;
import grapevine.kernel.internal.protocol.CellReply;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import jdk.jshell.Snippet;
import org.dflib.jjava.jupyter.kernel.display.DisplayData;

/** Evaluates the user expressions of a request: named values that a front end asks for after a cell. */
final class Expressions {

    private final GrapevineKernel kernel;
    private final Evaluator evaluator;

    Expressions(GrapevineKernel kernel) {
        this.kernel = kernel;
        evaluator = kernel.evaluator();
    }

    /** The representations or the error of each expression; an error affects neither the others nor the cell. */
    JsonObject values(Map<String, String> expressions) {
        JsonObject values = new JsonObject();
        expressions.forEach((name, code) -> values.add(name, value(name, code)));
        return values;
    }

    private JsonObject value(String name, String code) {
        String label = "user expression " + name;
        if (!isExpression(label, code)) {
            String message = "a user expression needs one Java expression, got " + code;
            return error(new Failure("NotAnExpression", message, List.of(Failure.bold(message))));
        }
        AtomicReference<DisplayData> shown = new AtomicReference<>(new DisplayData("null"));
        Optional<Failure> failure = evaluator.run(label, code, value -> shown.set(kernel.render(value)));
        return failure.map(Expressions::error).orElseGet(() -> ok(shown.get()));
    }

    /**
     * Refuses declarations, which would outlast the request; code that cannot be parsed is left to the compiler to
     * explain.
     */
    private boolean isExpression(String label, String code) {
        Optional<Piece> first = evaluator.pieces().next(label, code, 0);
        if (first.isEmpty()
                || evaluator.pieces().next(label, code, first.get().end()).isPresent()) return false;
        return evaluator.analysis().sourceToSnippets(first.get().source()).stream()
                .allMatch(Expressions::leavesNothing);
    }

    private static boolean leavesNothing(Snippet snippet) {
        return snippet.subKind() == Snippet.SubKind.TEMP_VAR_EXPRESSION_SUBKIND
                || snippet.kind() == Snippet.Kind.EXPRESSION
                || snippet.kind() == Snippet.Kind.ERRONEOUS;
    }

    private static JsonObject ok(DisplayData data) {
        JsonObject value = CellReply.json(data);
        value.addProperty("status", "ok");
        return value;
    }

    private static JsonObject error(Failure failure) {
        record Reply(String status, String ename, String evalue, List<String> traceback) {}
        return (JsonObject)
                new Gson().toJsonTree(new Reply("error", failure.name(), failure.message(), failure.wrapped()));
    }
}
