package grapevine.kernel.internal.advice;

import com.sun.source.tree.ArrayAccessTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.ExpressionStatementTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.ThrowTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.TryTree;
import com.sun.source.util.TreePath;
import java.util.Collection;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.TypeKind;
import javax.lang.model.util.ElementFilter;

/**
 * A call such as {@code text.strip();}, which looks like a change but returns a copy that nobody keeps.
 *
 * @param shown the types whose values the cell shows if the call is a statement at its top level
 */
record DiscardedResult(ImmutableTypes immutable, Collection<Class<?>> shown) implements Trap {
    private static final Set<String> CONSUMERS = Set.of("forEach", "forEachOrdered", "ifPresent");
    private static final int LONGEST_QUOTE = 60;

    @Override
    public boolean mayOccurIn(SourceText text) {
        if (!text.has("\\.\\s*[\\w$]+\\s*\\(")) return false;
        boolean nested = text.has("\\)\\s*;\\s*\\S|\\b(?:if|for|while|" + String.join("|", CONSUMERS) + ")\\b");
        return nested || !(shown.contains(Object.class) || text.assigns());
    }

    @Override
    public boolean suspects(Compilation code, TreePath path) {
        if (!(path.getLeaf() instanceof MethodInvocationTree call)
                || !(call.getMethodSelect() instanceof MemberSelectTree select)) return false;
        if (Set.of("System.out", "System.err").contains(code.text(select.getExpression()))) return false;
        TreePath parent = path.getParentPath();
        if (parent.getLeaf() instanceof LambdaExpressionTree) return isConsumer(parent);
        if (!(parent.getLeaf() instanceof ExpressionStatementTree)) return false;
        return code.isTopLevel(parent) ? !shown.contains(Object.class) : !expectsException(parent);
    }

    private static boolean isConsumer(TreePath lambda) {
        return lambda.getParentPath().getLeaf() instanceof MethodInvocationTree call
                && call.getMethodSelect() instanceof MemberSelectTree select
                && CONSUMERS.contains(select.getIdentifier().toString());
    }

    /** Whether the statement is all that a {@code try} attempts, perhaps before it complains that nothing was thrown. */
    private static boolean expectsException(TreePath statement) {
        TreePath block = statement.getParentPath();
        return block.getParentPath().getLeaf() instanceof TryTree attempt
                && !attempt.getCatches().isEmpty()
                && attempt.getBlock().equals(block.getLeaf())
                && attempt.getBlock().getStatements().stream()
                        .allMatch(other -> other.equals(statement.getLeaf()) || other instanceof ThrowTree);
    }

    @Override
    public Optional<Warning> check(Compilation code, TreePath path) {
        MethodInvocationTree call = (MethodInvocationTree) path.getLeaf();
        if (!immutable.returnsCopy(code, call)) return Optional.empty();
        ExpressionTree original = original(code, call);
        if (code.isTopLevel(path.getParentPath())
                && (!isStored(code, original) || shown.stream().anyMatch(type -> code.isA(code.type(call), type))))
            return Optional.empty();
        String message = String.format(
                Locale.ROOT,
                "%s returns a new %s, which is discarded here",
                code.element(call).getSimpleName(),
                code.types().asElement(code.type(call)).getSimpleName());
        if (isStored(code, original)) message += "; " + code.text(original) + " does not change";
        String quoted = code.text(call).length() > LONGEST_QUOTE ? "..." : code.text(call) + ";";
        String remedy = canAssign(code, path, original) ? code.text(original) : "var result";
        return Optional.of(
                new Warning(code.start(call), code.end(call), message, "to keep it, write " + remedy + " = " + quoted));
    }

    /** The value from which a chain of copies starts. */
    private ExpressionTree original(Compilation code, ExpressionTree tree) {
        return tree instanceof MethodInvocationTree call && immutable.returnsCopy(code, call)
                ? original(code, ((MemberSelectTree) call.getMethodSelect()).getExpression())
                : tree;
    }

    /** Whether a variable, array, collection or record holds the value, so that later code may expect it to be changed. */
    private static boolean isStored(Compilation code, ExpressionTree value) {
        if (value instanceof MethodInvocationTree && code.element(value) instanceof ExecutableElement getter)
            return getter.getReturnType().getKind() == TypeKind.TYPEVAR
                    || ElementFilter.recordComponentsIn(
                                    getter.getEnclosingElement().getEnclosedElements())
                            .stream()
                            .anyMatch(component -> getter.equals(component.getAccessor()));
        return value instanceof ArrayAccessTree || code.element(value) instanceof VariableElement;
    }

    private static boolean canAssign(Compilation code, TreePath call, ExpressionTree target) {
        if (!code.types().isAssignable(code.type(call.getLeaf()), code.type(target))) return false;
        if (!(code.element(target) instanceof VariableElement variable)) return target instanceof ArrayAccessTree;
        if (variable.getModifiers().contains(Modifier.FINAL)) return false;
        return variable.getKind().isField() || !isCaptured(code, variable);
    }

    /** Whether a lambda or inner class uses a local variable from outside, which then cannot be assigned. */
    private static boolean isCaptured(Compilation code, VariableElement variable) {
        return code.paths().stream()
                        .filter(path -> variable.equals(code.element(path.getLeaf())))
                        .map(DiscardedResult::closure)
                        .distinct()
                        .count()
                > 1;
    }

    private static Tree closure(TreePath path) {
        Tree tree = path.getLeaf();
        return tree instanceof LambdaExpressionTree || tree instanceof ClassTree ? tree : closure(path.getParentPath());
    }
}
