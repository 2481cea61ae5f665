package grapevine.kernel.internal.advice;

import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.TreePath;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;

/**
 * Says in one line what to write where the compiler cannot infer the types of a generic call. Code is proposed only if
 * the compiler finds fewer errors with it.
 */
public final class InferenceAdvice {
    private static final Set<TypeKind> WHOLE = Set.of(TypeKind.INT, TypeKind.LONG);
    private static final int TRIALS = 3;

    private final TrialCompiler compiler;
    private final Compilation code;

    private InferenceAdvice(TrialCompiler compiler, Compilation code) {
        this.compiler = compiler;
        this.code = code;
    }

    /** The line that replaces the compiler's message on the error at this offset, if there is one. */
    public static Optional<String> of(TrialCompiler compiler, String source, int caret, String message) {
        boolean mixed = message.contains("Number&") || message.contains("inference variable");
        if (!mixed && !message.contains("unexpected static method")) return Optional.empty();
        return compiler.parse(source)
                .map(parsed -> new InferenceAdvice(compiler, parsed.attribute()))
                .flatMap(advice -> mixed ? advice.mixedNumbers(caret) : advice.staticReference(caret));
    }

    /** The last arguments of a call have no common type but {@code Number}, as 0.1 and 1 have. */
    private Optional<String> mixedNumbers(int caret) {
        return argumentsAround(caret)
                .flatMap(tree -> tree instanceof MethodInvocationTree call ? Stream.of(numbers(call)) : Stream.empty())
                .filter(values -> values.stream().anyMatch(value -> kind(value) == TypeKind.DOUBLE)
                        && values.stream().anyMatch(value -> WHOLE.contains(kind(value))))
                .limit(TRIALS)
                .flatMap(values -> {
                    String doubles = values.stream().map(this::asDouble).collect(Collectors.joining(", "));
                    return helps(values.get(0), values.get(values.size() - 1), doubles)
                            ? Stream.of("these values need one type; write " + doubles)
                            : Stream.empty();
                })
                .findFirst();
    }

    /** The calls around an offset, and their arguments. */
    private Stream<Tree> argumentsAround(int caret) {
        return code.paths().stream()
                .map(TreePath::getLeaf)
                .filter(tree -> code.start(tree) <= caret && caret < code.end(tree))
                .flatMap(tree -> tree instanceof MethodInvocationTree call
                        ? Stream.<Tree>concat(Stream.of(call), call.getArguments().stream())
                        : Stream.empty())
                .distinct();
    }

    private List<? extends ExpressionTree> numbers(MethodInvocationTree call) {
        List<? extends ExpressionTree> all = call.getArguments();
        int first = all.size();
        while (first > 0 && (kind(all.get(first - 1)).isPrimitive() || kind(all.get(first - 1)) == TypeKind.NULL))
            first--;
        return all.subList(first, all.size());
    }

    private TypeKind kind(Tree value) {
        return code.type(value).getKind();
    }

    private String asDouble(Tree value) {
        String text = code.text(value);
        if (!WHOLE.contains(kind(value))) return text;
        if (text.matches("-?(0|[1-9][\\d_]*)")) return text + ".0";
        return "(double) " + (text.matches("\\w+") ? text : "(" + text + ")");
    }

    /** A factory stands where a method of a value is needed. A method that is named like its parameter may do its job. */
    private Optional<String> staticReference(int caret) {
        return argumentsAround(caret)
                .flatMap(tree -> tree instanceof MemberReferenceTree reference ? factory(reference) : Stream.empty())
                .findFirst();
    }

    private Stream<String> factory(MemberReferenceTree reference) {
        TypeMirror type = code.namedType(reference.getQualifierExpression());
        String name = code.text(reference.getQualifierExpression());
        List<ExecutableElement> meant = code.methods(type)
                .filter(method -> method.getSimpleName().equals(reference.getName()))
                .toList();
        boolean factory = meant.stream()
                .allMatch(method -> method.getModifiers().contains(Modifier.STATIC)
                        && code.types().isSameType(method.getReturnType(), type));
        if (meant.isEmpty() || !factory) return Stream.empty();
        String remedy = meant.stream()
                .flatMap(method -> method.getParameters().stream())
                .map(parameter -> name + "::" + parameter.getSimpleName())
                .limit(TRIALS)
                .filter(other -> helps(reference, reference, other))
                .findFirst()
                .orElse("a lambda that changes its first argument");
        return Stream.of(code.text(reference) + " makes a new " + name + " instead of changing one; write " + remedy);
    }

    private boolean helps(Tree first, Tree last, String replacement) {
        return compiler.parse(code.replacing(first, last, replacement))
                .filter(trial ->
                        trial.attribute().errors().size() < code.errors().size())
                .isPresent();
    }
}
