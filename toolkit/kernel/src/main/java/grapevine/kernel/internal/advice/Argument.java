package grapevine.kernel.internal.advice;

import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.Tree;
import java.lang.invoke.MethodType;
import java.lang.reflect.Executable;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;

/**
 * An argument of a call that does not compile.
 *
 * @param type the binary name of its class; empty if it has none
 * @param supertypes the canonical names of its type and of the types that it converts to; none for a lambda
 */
public record Argument(String text, String type, Set<String> supertypes, boolean isLambda) {
    private static final List<TypeKind> NUMBERS = List.of(TypeKind.INT, TypeKind.LONG, TypeKind.FLOAT, TypeKind.DOUBLE);

    static Argument of(Compilation code, Tree tree) {
        if (tree instanceof LambdaExpressionTree || tree instanceof MemberReferenceTree)
            return new Argument(code.text(tree), "", Set.of(), true);
        TypeMirror type = code.type(tree);
        if (type.getKind() == TypeKind.ARRAY) return new Argument(code.text(tree), "", Set.of(type.toString()), false);
        TypeMirror boxed = type.getKind().isPrimitive() ? boxed(code, type.getKind()) : type;
        Set<String> supertypes = code.lineage(boxed).collect(Collectors.toCollection(HashSet::new));
        NUMBERS.stream()
                .map(number -> code.name(boxed(code, number)))
                .dropWhile(name -> !name.equals(code.name(boxed)))
                .forEach(supertypes::add);
        return new Argument(code.text(tree), code.binaryName(type), supertypes, false);
    }

    private static TypeMirror boxed(Compilation code, TypeKind kind) {
        return code.types().boxedClass(code.types().getPrimitiveType(kind)).asType();
    }

    /** Whether a parameter of this type takes the argument. Type arguments are not compared. */
    public boolean fits(Class<?> parameter) {
        if (isLambda) return parameter.isAnnotationPresent(FunctionalInterface.class);
        return supertypes.contains(
                MethodType.methodType(parameter).wrap().returnType().getCanonicalName());
    }

    /** Whether a method or constructor takes these arguments. */
    public static boolean allFit(List<Argument> arguments, Executable callee) {
        int count = callee.getParameterCount();
        return (arguments.size() == count || (callee.isVarArgs() && arguments.size() > count))
                && IntStream.range(0, arguments.size())
                        .allMatch(i -> arguments.get(i).fits(expected(callee, i)));
    }

    /** The type that a method or constructor expects of the argument with this index; {@code void} if it takes fewer. */
    public static Class<?> expected(Executable callee, int index) {
        Class<?>[] types = callee.getParameterTypes();
        if (callee.isVarArgs() && index >= types.length - 1) return types[types.length - 1].getComponentType();
        return index < types.length ? types[index] : void.class;
    }
}
