package grapevine.kernel.internal.advice;

import com.sun.source.tree.MemberSelectTree;
import com.sun.source.util.TreePath;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeMirror;

/**
 * A public method of the value before a dot, as the compiler knows it. JShell's completion misses those that a value
 * inherits from a type that is not public, and all of them in the head of an unfinished loop.
 *
 * @param signature as JShell writes it, with the name of the value's type
 * @param receiver the qualified name of the value's type
 * @param owner the qualified name of the type that declares it
 * @param inheritedFromHidden whether that type is not public
 */
public record CallableMethod(
        String name,
        String signature,
        boolean hasParameters,
        String receiver,
        String owner,
        boolean inheritedFromHidden) {
    private static final String PROBE = "hashCode";

    /** The methods that can follow unfinished code, without deprecated ones and those of every object; none unless it ends in a dot. */
    public static List<CallableMethod> after(TrialCompiler compiler, String code) {
        if (!code.stripTrailing().endsWith(".")) return List.of();
        Compilation trial = compiler.parseUnfinished(code + PROBE + "()").attribute();
        return trial.paths().stream()
                .map(TreePath::getLeaf)
                .filter(tree -> tree instanceof MemberSelectTree && trial.end(tree) == code.length() + PROBE.length())
                .map(tree -> ((MemberSelectTree) tree).getExpression())
                .filter(value -> !(trial.element(value) instanceof TypeElement))
                .flatMap(value -> of(trial, trial.type(value)))
                .distinct()
                .toList();
    }

    private static Stream<CallableMethod> of(Compilation trial, TypeMirror type) {
        return trial.methods(type)
                .filter(method -> method.getModifiers().contains(Modifier.PUBLIC)
                        && !method.getModifiers().contains(Modifier.STATIC)
                        && method.getAnnotation(Deprecated.class) == null)
                .map(method -> of(method, trial.name(trial.types().erasure(type))))
                .filter(method -> !method.owner().equals(Object.class.getName()));
    }

    private static CallableMethod of(ExecutableElement method, String type) {
        String name = method.getSimpleName().toString();
        String parameters = method.getParameters().stream()
                .map(parameter -> parameter.asType() + " " + parameter.getSimpleName())
                .collect(Collectors.joining(", "));
        if (method.isVarArgs()) parameters = parameters.replaceFirst("\\[](?= \\w+$)", "...");
        String signature = method.getReturnType() + " " + type + "." + name + "(" + parameters + ")";
        return new CallableMethod(
                name,
                signature.replaceAll("\\b(?:[a-z]\\w*\\.)+(?=[A-Z])", ""),
                !parameters.isEmpty(),
                type,
                method.getEnclosingElement().toString(),
                !method.getEnclosingElement().getModifiers().contains(Modifier.PUBLIC));
    }
}
