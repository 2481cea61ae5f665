package grapevine.kernel.internal.advice;

import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.ExpressionStatementTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.TreePath;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;

/** Recognises Python in a name that the compiler cannot find. */
record PythonNames(Compilation code) {

    Optional<Rewrite> rewrite(TreePath path) {
        Tree tree = path.getLeaf();
        Tree parent = path.getParentPath().getLeaf();
        if (parent instanceof MethodInvocationTree call
                && call.getMethodSelect().equals(tree))
            return tree instanceof MemberSelectTree select ? method(call, select) : function(call, code.text(tree));
        if (parent instanceof AssignmentTree assignment
                && assignment.getVariable().equals(tree))
            return tree instanceof IdentifierTree
                    ? declaration(path.getParentPath(), code.text(tree))
                    : Optional.empty();
        if (tree instanceof MemberSelectTree select) return field(select);
        return switch (code.text(tree)) {
            case "True" -> certain(Habit.BOOLEAN, tree, "true");
            case "False" -> certain(Habit.BOOLEAN, tree, "false");
            case "None" -> certain(Habit.NULL, tree, "null");
            case "np", "numpy" -> parent instanceof MemberSelectTree ? certain(Habit.NUMPY, tree) : Optional.empty();
            default -> Optional.empty();
        };
    }

    /** An assignment is meant as a declaration unless it reads the variable, or its block would end unused with it. */
    private Optional<Rewrite> declaration(TreePath assignment, String name) {
        TreePath statement = assignment.getParentPath();
        if (!(statement.getLeaf() instanceof ExpressionStatementTree)) return Optional.empty();
        int start = code.start(assignment.getLeaf());
        int end = code.end(assignment.getLeaf());
        Tree scope = statement.getParentPath().getLeaf();
        List<Integer> uses = code.paths().stream()
                .map(TreePath::getLeaf)
                .filter(tree ->
                        tree instanceof IdentifierTree other && other.getName().contentEquals(name))
                .map(code::start)
                .filter(use -> use != start)
                .toList();
        if (uses.stream().anyMatch(use -> use < end || use > code.end(scope))) return Optional.empty();
        if (uses.isEmpty() && !code.isTopLevel(statement)) return Optional.empty();
        return Optional.of(Rewrite.of(Habit.VAR, start, start, "var "));
    }

    private Optional<Rewrite> function(MethodInvocationTree call, String name) {
        List<? extends ExpressionTree> arguments = call.getArguments();
        Tree callee = call.getMethodSelect();
        if (Character.isUpperCase(name.charAt(0))) return constructor(callee);
        boolean one = arguments.size() == 1;
        if (one && Set.of("sum", "min", "max").contains(name)) return reduction(call, name);
        if (name.equals("round") && arguments.size() == 2) return certain(Habit.ROUND, call);
        return switch (name) {
            case "type" ->
                one ? certain(Habit.TYPE, call, code.receiver(arguments.get(0)) + ".getClass()") : Optional.empty();
            case "sorted",
                    "reversed",
                    "enumerate",
                    "zip",
                    "list",
                    "dict",
                    "tuple",
                    "isinstance",
                    "input",
                    "open",
                    "help" -> certain(Habit.BUILT_IN, call);
            case "print", "println" -> certain(Habit.PRINT, call, "System.out.println(" + printed(arguments) + ")");
            case "len" ->
                one
                        ? certain(
                                Habit.LENGTH,
                                call,
                                length(arguments.get(0)).stream().toArray(String[]::new))
                        : Optional.empty();
            case "range" ->
                one
                        ? certain(Habit.RANGE, call, "IntStream.range(0, " + code.text(arguments.get(0)) + ")")
                        : certain(Habit.RANGE, callee, "IntStream.range");
            case "str" -> possible(Habit.TO_STRING, callee, "String.valueOf");
            case "not" -> possible(Habit.LOGIC, callee, "!");
            case "abs", "min", "max", "round", "pow", "sqrt", "exp", "log", "sin", "cos", "tanh", "floor", "ceil" ->
                possible(Habit.MATH, callee, "Math." + name);
            default -> Optional.empty();
        };
    }

    private Optional<Rewrite> constructor(Tree type) {
        return possible(Habit.NEW, type, "new " + code.text(type) + "<>", "new " + code.text(type));
    }

    private Optional<Rewrite> reduction(MethodInvocationTree call, String name) {
        ExpressionTree values = call.getArguments().get(0);
        String stream = code.type(values).getKind() == TypeKind.ARRAY
                ? "Arrays.stream(" + code.text(values) + ")"
                : code.receiver(values) + ".stream().mapToDouble(v -> v)";
        return certain(Habit.REDUCTION, call, stream + "." + name + (name.equals("sum") ? "()" : "().orElseThrow()"));
    }

    private String printed(List<? extends ExpressionTree> values) {
        return values.stream()
                .map(value -> {
                    if (code.type(value) instanceof ArrayType array)
                        return (array.getComponentType().getKind() == TypeKind.ARRAY
                                        ? "Arrays.deepToString("
                                        : "Arrays.toString(")
                                + code.text(value) + ")";
                    return values.size() == 1 ? code.text(value) : code.receiver(value);
                })
                .collect(Collectors.joining(" + \" \" + "));
    }

    /** The Java for {@code len}, which for an array with several axes is the size of the first. */
    private Optional<String> length(ExpressionTree value) {
        TypeMirror type = code.type(value);
        if (type.getKind() == TypeKind.ARRAY) return Optional.of(code.receiver(value) + ".length");
        if (code.hasMethod(type, "size", 0) && code.hasMethod(type, "size", 1))
            return Optional.of(code.receiver(value) + ".size(0)");
        return Stream.of("length", "size", "rowCount")
                .filter(name -> code.hasMethod(type, name, 0))
                .map(name -> code.receiver(value) + "." + name + "()")
                .findFirst();
    }

    private Optional<Rewrite> method(MethodInvocationTree call, MemberSelectTree select) {
        String name = select.getIdentifier().toString();
        if (name.equals("append") && code.isA(code.type(select.getExpression()), List.class))
            return certain(Habit.APPEND, select, code.text(select.getExpression()) + ".add");
        if (Character.isUpperCase(name.charAt(0))) return constructor(select);
        return call.getArguments().isEmpty() ? otherLength(call, select) : Optional.empty();
    }

    private Optional<Rewrite> field(MemberSelectTree select) {
        String name = select.getIdentifier().toString();
        String getter = "get" + Character.toUpperCase(name.charAt(0)) + name.substring(1);
        TypeMirror owner = code.type(select.getExpression());
        int end = code.end(select);
        for (String method : List.of(name, getter))
            if (code.hasMethod(owner, method, 0))
                return Optional.of(Rewrite.of(Habit.CALL, end - name.length(), end, method + "()"));
        if (code.methods(owner).anyMatch(method -> method.getSimpleName().contentEquals(name)))
            return certain(Habit.CALL, select);
        return otherLength(select, select);
    }

    private Optional<Rewrite> otherLength(Tree whole, MemberSelectTree select) {
        TypeMirror owner = code.type(select.getExpression());
        boolean sized =
                owner.getKind() == TypeKind.ARRAY || code.isA(owner, Collection.class) || code.isA(owner, String.class);
        if (!sized || !Set.of("length", "size").contains(select.getIdentifier().toString())) return Optional.empty();
        return length(select.getExpression()).flatMap(java -> certain(Habit.LENGTH, whole, java));
    }

    private Optional<Rewrite> certain(Habit habit, Tree tree, String... forms) {
        return Optional.of(Rewrite.of(habit, code, tree, forms));
    }

    private Optional<Rewrite> possible(Habit habit, Tree tree, String... forms) {
        return certain(habit, tree, forms).map(Rewrite::onlyIfItCompiles);
    }
}
