package grapevine.kernel.internal.advice;

import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;

/**
 * The types whose methods return changed copies, as libraries list them in {@code META-INF/grapevine/immutable.txt}.
 *
 * <ul>
 *   <li>{@code shop.Price} is that type, and the records that implement it.
 *   <li>{@code records shop} are the records in and below that package.
 *   <li>{@code !shop.Price#print} is a method that is called for its effect.
 * </ul>
 */
record ImmutableTypes(Supplier<Set<String>> lines) {
    private static final String RECORDS = "records ";

    /** Whether a call does nothing but return another value of its receiver's type. */
    boolean returnsCopy(Compilation code, MethodInvocationTree call) {
        if (!(call.getMethodSelect() instanceof MemberSelectTree select)
                || !(code.element(select) instanceof ExecutableElement method)
                || method.getModifiers().contains(Modifier.STATIC)) return false;
        TypeMirror receiver = code.type(select.getExpression());
        if (receiver.getKind() == TypeKind.TYPEVAR) receiver = code.types().erasure(receiver);
        List<String> lineage = code.lineage(receiver)
                .filter(name -> !name.equals("java.lang.Object"))
                .toList();
        if (!lineage.contains(code.name(method.getReturnType()))) return false;
        Set<String> listed = lines.get();
        if (lineage.stream().anyMatch(type -> listed.contains("!" + type + "#" + method.getSimpleName()))) return false;
        if (!lineage.contains("java.lang.Record")) return listed.contains(lineage.get(0));
        return listed.stream()
                .anyMatch(line -> line.startsWith(RECORDS)
                        ? lineage.get(0).startsWith(line.substring(RECORDS.length()) + ".")
                        : lineage.contains(line));
    }
}
