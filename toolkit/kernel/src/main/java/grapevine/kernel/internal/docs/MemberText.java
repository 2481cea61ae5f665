package grapevine.kernel.internal.docs;

import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Member;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes methods, constructors and constants as a cell would. */
public final class MemberText {
    private MemberText() {}

    /** The name of a method or field, or the simple name of a constructor's class. */
    public static String name(Member member) {
        return member instanceof Constructor ? member.getDeclaringClass().getSimpleName() : member.getName();
    }

    /** The code before a member's arguments: {@code new Cart}, {@code Cart.empty} or {@code pay}. */
    public static String head(Member member) {
        String type = withoutPackages(member.getDeclaringClass().getName());
        if (member instanceof Constructor) return "new " + type;
        return Modifier.isStatic(member.getModifiers()) ? type + "." + member.getName() : member.getName();
    }

    /** A member with its parameters, such as {@code pay(int cents)}. Names that the jar lacks are left out. */
    public static String signature(Member member) {
        if (!(member instanceof Executable callee)) return head(member);
        return Stream.of(callee.getParameters())
                .map(MemberText::declaration)
                .collect(Collectors.joining(", ", head(member) + "(", ")"));
    }

    /** What stands for an argument that the user has yet to choose: the parameter's name, or else dots. */
    public static String placeholder(Parameter parameter) {
        return parameter.isNamePresent() ? parameter.getName() : "...";
    }

    private static String declaration(Parameter parameter) {
        String type =
                withoutPackages(parameter.getParameterizedType().getTypeName()).replace("<?>", "");
        if (parameter.isVarArgs()) type = type.replaceFirst("\\[]$", "...");
        return parameter.isNamePresent() ? type + " " + parameter.getName() : type;
    }

    private static String withoutPackages(String type) {
        return type.replaceAll("REPL\\.\\$JShell\\$\\w+\\$|\\b(?:[a-z]\\w*\\.)+", "")
                .replace('$', '.');
    }
}
