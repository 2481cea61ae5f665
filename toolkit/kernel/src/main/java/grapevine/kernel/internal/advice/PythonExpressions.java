package grapevine.kernel.internal.advice;

import com.sun.source.tree.ArrayAccessTree;
import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.ExpressionStatementTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.TreePath;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;

/** Recognises Python in an expression that parses, but has a wrong name or type. Its private methods give null for none. */
record PythonExpressions(Compilation code) {
    private static final String MODULES = "torch|nn|optim|tf|keras|jax|jnp|sklearn|scipy|fl|flwr|plt|sns|pd|nx";

    Optional<Habit> behind(Problem error) {
        return code.underlined(error).map(path -> habit(error, path));
    }

    private Habit habit(Problem error, TreePath path) {
        String key = error.key();
        Tree tree = path.getLeaf();
        if (key.contains("cant.resolve") || key.contains("report.access") || key.contains("not.def.public"))
            return ofName(path);
        if (key.contains("doesnt.exist") && code.text(tree).matches("(np|numpy)\\..*")) return Habit.NUMPY;
        if (key.contains("doesnt.exist") && code.text(tree).matches("(" + MODULES + ")\\..*")) return Habit.MODULE;
        if (key.contains("operator.cant.be.applied")) return ofOperator(tree);
        if (key.contains("array.req.but.found") && tree instanceof ArrayAccessTree access)
            return hasAny(code.type(access.getExpression()), "get", "charAt") ? Habit.INDEX : null;
        if (path.getParentPath().getLeaf() instanceof MethodInvocationTree call
                && code.text(call).startsWith("Math."))
            return hasArithmetic(code.type(tree)) ? Habit.NUMBERS_ONLY : null;
        if (error.message().matches(".*NDArray cannot be converted to (double|float)")) return Habit.SCALAR;
        return tree.getKind() == Tree.Kind.CHAR_LITERAL ? Habit.QUOTES : null;
    }

    private Habit ofName(TreePath path) {
        Tree tree = path.getLeaf(), parent = path.getParentPath().getLeaf();
        if (parent instanceof NewClassTree call && call.getIdentifier().equals(tree)) return null;
        boolean called = parent instanceof MethodInvocationTree call
                && call.getMethodSelect().equals(tree);
        if (parent instanceof AssignmentTree assignment
                && assignment.getVariable().equals(tree))
            return tree instanceof IdentifierTree && isDeclaration(path.getParentPath(), code.text(tree))
                    ? Habit.VAR
                    : null;
        if (tree instanceof MemberSelectTree member)
            return ofMember(
                    code.type(member.getExpression()), member.getIdentifier().toString(), called);
        if (called)
            return ofFunction(
                    code.text(tree),
                    ((MethodInvocationTree) parent).getArguments().size());
        return switch (code.text(tree)) {
            case "True", "False" -> Habit.BOOLEAN;
            case "None" -> Habit.NULL;
            case "np", "numpy" -> parent instanceof MemberSelectTree ? Habit.NUMPY : null;
            default -> parent instanceof MemberSelectTree && code.text(tree).matches(MODULES) ? Habit.MODULE : null;
        };
    }

    /** An assignment is meant as a declaration unless it reads the variable, or its block would end unused with it. */
    private boolean isDeclaration(TreePath assignment, String name) {
        TreePath statement = assignment.getParentPath();
        if (!(statement.getLeaf() instanceof ExpressionStatementTree)) return false;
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
        if (uses.stream().anyMatch(use -> use < end || use > code.end(scope))) return false;
        return !uses.isEmpty() || code.isTopLevel(statement);
    }

    private static Habit ofFunction(String name, int arguments) {
        return switch (name) {
            case "sum" -> arguments == 1 ? Habit.REDUCTION : null;
            case "min", "max" -> arguments == 1 ? Habit.REDUCTION : Habit.MATH;
            case "round" -> arguments == 2 ? Habit.ROUND : Habit.MATH;
            case "abs", "pow", "sqrt", "exp", "log", "sin", "cos", "tanh", "floor", "ceil" -> Habit.MATH;
            case "sorted", "reversed", "enumerate", "zip", "list", "dict", "tuple" -> Habit.BUILT_IN;
            case "isinstance", "input", "open" -> Habit.BUILT_IN;
            case "help", "dir" -> Habit.HELP;
            case "print", "println" -> Habit.PRINT;
            case "type" -> Habit.TYPE;
            case "len" -> Habit.LENGTH;
            case "range" -> Habit.RANGE;
            case "str" -> Habit.TO_STRING;
            case "not" -> Habit.LOGIC;
            default -> null;
        };
    }

    private Habit ofMember(TypeMirror owner, String name, boolean called) {
        if (name.equals("append") && code.isA(owner, List.class)) return Habit.APPEND;
        if (name.matches("(?i)(to_?)?csv") && hasAny(owner, "write") && hasAny(owner, "columns")) return Habit.TO_CSV;
        if (called
                && owner instanceof DeclaredType outer
                && ElementFilter.typesIn(outer.asElement().getEnclosedElements()).stream()
                        .anyMatch(type -> type.getSimpleName().contentEquals(name))) return Habit.NEW;
        if (!called && hasAny(owner, name)) return Habit.CALL;
        if (hasAny(owner, "get" + Character.toUpperCase(name.charAt(0)) + name.substring(1))) return Habit.GETTER;
        boolean sized =
                owner.getKind() == TypeKind.ARRAY || code.isA(owner, Collection.class) || code.isA(owner, String.class);
        return sized && Set.of("length", "size").contains(name) ? Habit.LENGTH : null;
    }

    private Habit ofOperator(Tree operation) {
        List<TypeMirror> operands = code.paths().stream()
                .filter(path -> path.getParentPath().getLeaf().equals(operation))
                .map(path -> code.type(path.getLeaf()))
                .toList();
        if (operands.stream().anyMatch(type -> type.getKind() == TypeKind.BOOLEAN)) return null;
        if (operands.stream().anyMatch(type -> type.getKind() == TypeKind.ARRAY)) return Habit.ARRAY_ARITHMETIC;
        return switch (operation.getKind()) {
            case XOR -> Habit.POWER;
            case GREATER_THAN, GREATER_THAN_EQUAL, LESS_THAN, LESS_THAN_EQUAL ->
                operands.stream().anyMatch(type -> hasAny(type, "gte")) ? Habit.COMPARISON : null;
            default -> operands.stream().anyMatch(this::hasArithmetic) ? Habit.OPERATOR : null;
        };
    }

    private boolean hasArithmetic(TypeMirror type) {
        return hasAny(type, "mul", "multiply", "plus", "repeat");
    }

    private boolean hasAny(TypeMirror type, String... methods) {
        return code.methods(type).anyMatch(method -> List.of(methods)
                .contains(method.getSimpleName().toString()));
    }
}
