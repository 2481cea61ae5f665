package grapevine.kernel.internal.advice;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.ReturnTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.TreePath;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.RecordComponentElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;

/** Shows the user's own code with an error corrected. An expression is proposed only if the compiler accepts it. */
record Corrections(TrialCompiler compiler, Compilation code) {
    private static final int WIDTH = 88;
    private static final Map<Tree.Kind, String> METHODS =
            Map.of(Tree.Kind.PLUS, "add", Tree.Kind.MINUS, "sub", Tree.Kind.MULTIPLY, "mul", Tree.Kind.DIVIDE, "div");

    /** The rule that an error breaks, and the code that follows it. */
    Optional<String> of(Problem error) {
        if (error.key().equals("compiler.err.override.weaker.access")) return publicMethod(error);
        return code.underlined(error).flatMap(path -> switch (error.key()) {
            case "compiler.err.operator.cant.be.applied.1" -> withMethods(path);
            case "compiler.err.prob.found.req", "compiler.err.cant.apply.symbol" ->
                wrapped(path).or(() -> unwrapped(path.getLeaf()));
            default -> error.isMissingName() ? called(path) : Optional.empty();
        });
    }

    private Optional<String> publicMethod(Problem error) {
        return code.paths().stream()
                .flatMap(path -> path.getLeaf() instanceof MethodTree method ? Stream.of(method) : Stream.empty())
                .filter(method ->
                        code.start(method) == error.start() && error.message().contains("was public"))
                .findFirst()
                .map(method -> advice(
                        "this method has to be public",
                        "public " + code.text(method.getReturnType()) + " "
                                + method.getName()
                                + method.getParameters().stream()
                                        .map(code::text)
                                        .collect(Collectors.joining(", ", "(", ")"))));
    }

    /** A constructor without {@code new}, or a method without brackets. */
    private Optional<String> called(TreePath name) {
        Tree tree = name.getLeaf();
        if (name.getParentPath().getLeaf() instanceof MethodInvocationTree call
                && call.getMethodSelect().equals(tree))
            return code.text(tree).matches("(.*\\.)?\\p{Lu}\\w*")
                    ? tried(Habit.NEW.rule(), call, "new " + code.text(call))
                    : Optional.empty();
        return tree instanceof MemberSelectTree
                ? tried(Habit.CALL.rule(), tree, code.text(tree) + "()")
                : Optional.empty();
    }

    /** A method returns the first component of a record instead of the record. The others are shown by their names. */
    private Optional<String> wrapped(TreePath value) {
        if (!(value.getParentPath().getLeaf() instanceof ReturnTree)) return Optional.empty();
        TreePath body = value;
        while (!(body.getLeaf() instanceof MethodTree || body.getLeaf() instanceof LambdaExpressionTree))
            body = body.getParentPath();
        if (!(body.getLeaf() instanceof MethodTree method) || code.start(method) < 0 || method.getReturnType() == null)
            return Optional.empty();
        var components = components(code.type(method.getReturnType()));
        String call = "new " + code.text(method.getReturnType()) + "(" + code.text(value.getLeaf());
        StringBuilder tried = new StringBuilder(call), shown = new StringBuilder(call);
        components.stream().skip(1).forEach(component -> {
            tried.append(component.asType().getKind().isPrimitive() ? ", 0" : ", null");
            shown.append(", ").append(component.getSimpleName());
        });
        return !components.isEmpty() && accepts(value.getLeaf(), tried + ")")
                ? Optional.of(advice("the method has to return a record", "return " + shown + ");"))
                : Optional.empty();
    }

    /** A record of the cells stands where one of its components is needed. */
    private Optional<String> unwrapped(Tree value) {
        TypeMirror type =
                code.element(value) instanceof VariableElement variable ? variable.asType() : code.type(value);
        return components(type).stream()
                .map(component -> code.text(value) + "." + component.getSimpleName() + "()")
                .flatMap(read -> tried("one of its components fits here", value, read).stream())
                .findFirst();
    }

    /** Those of a record that a cell declares; none for other types. */
    private List<RecordComponentElement> components(TypeMirror type) {
        return type instanceof DeclaredType declared && code.binaryName(type).startsWith(CellFileManager.PACKAGE + ".")
                ? ElementFilter.recordComponentsIn(declared.asElement().getEnclosedElements())
                : List.of();
    }

    private Optional<String> withMethods(TreePath operation) {
        TreePath whole = operation;
        for (TreePath outer = whole; isArithmetic(outer.getLeaf()); outer = outer.getParentPath())
            if (outer.getLeaf() instanceof BinaryTree) whole = outer;
        ExpressionTree tree = (ExpressionTree) whole.getLeaf();
        return hasMethods(tree) ? tried(Habit.OPERATOR.rule(), tree, withMethods(tree)) : Optional.empty();
    }

    /** {@code X - 2 * G} becomes {@code X.sub(G.mul(2))}. */
    private String withMethods(ExpressionTree operand) {
        ExpressionTree tree = Compilation.withoutParentheses(operand);
        if (!hasMethods(tree)) return code.text(tree);
        if (!(tree instanceof BinaryTree binary)) return code.text(operand);
        String left = withMethods(binary.getLeftOperand()), right = withMethods(binary.getRightOperand());
        if (hasMethods(binary.getLeftOperand())) return left + "." + METHODS.get(tree.getKind()) + "(" + right + ")";
        return switch (tree.getKind()) {
            case MINUS -> right + ".neg().add(" + left + ")";
            case DIVIDE -> right + ".pow(-1).mul(" + left + ")";
            default -> right + "." + METHODS.get(tree.getKind()) + "(" + left + ")";
        };
    }

    private static boolean isArithmetic(Tree tree) {
        return tree instanceof ParenthesizedTree || METHODS.containsKey(tree.getKind());
    }

    /** Whether the value of an expression is meant to be an object with methods for arithmetic. */
    private boolean hasMethods(ExpressionTree operand) {
        ExpressionTree tree = Compilation.withoutParentheses(operand);
        if (tree instanceof BinaryTree binary)
            return isArithmetic(tree) && (hasMethods(binary.getLeftOperand()) || hasMethods(binary.getRightOperand()));
        return code.methods(code.type(tree))
                .anyMatch(method -> method.getSimpleName().contentEquals("mul"));
    }

    private Optional<String> tried(String rule, Tree wrong, String replacement) {
        return accepts(wrong, replacement) ? Optional.of(advice(rule, replacement)) : Optional.empty();
    }

    /** Code that would be wrapped gets a line of its own. */
    static String advice(String rule, String corrected) {
        return rule + (rule.length() + corrected.length() < WIDTH ? ": " : ":\n    ") + corrected;
    }

    private boolean accepts(Tree wrong, String replacement) {
        int start = code.start(wrong), end = start + replacement.length();
        return compiler.parse(code.replacing(wrong, wrong, replacement))
                .filter(trial -> trial.attribute().errors().stream()
                        .noneMatch(error -> start <= error.caret() && error.caret() < end))
                .isPresent();
    }
}
