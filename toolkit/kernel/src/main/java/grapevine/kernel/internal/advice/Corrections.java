package grapevine.kernel.internal.advice;

import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.CompoundAssignmentTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.ReturnTree;
import com.sun.source.tree.StatementTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.UnaryTree;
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

/** Shows the user's own code with an error corrected. It does so only if the whole corrected statement compiles. */
record Corrections(TrialCompiler compiler, Compilation code) {
    private static final int WIDTH = 88;
    private static final Map<Tree.Kind, String> METHODS = Map.of(
            Tree.Kind.PLUS,
            "add",
            Tree.Kind.PLUS_ASSIGNMENT,
            "add",
            Tree.Kind.MINUS,
            "sub",
            Tree.Kind.MINUS_ASSIGNMENT,
            "sub",
            Tree.Kind.MULTIPLY,
            "mul",
            Tree.Kind.MULTIPLY_ASSIGNMENT,
            "mul",
            Tree.Kind.DIVIDE,
            "div",
            Tree.Kind.DIVIDE_ASSIGNMENT,
            "div",
            Tree.Kind.UNARY_MINUS,
            "neg");

    /** The rule that an error breaks, and the code that follows it. */
    Optional<String> of(Problem error) {
        if (error.key().equals("compiler.err.override.weaker.access")) return publicMethod(error);
        return code.underlined(error).flatMap(path -> switch (error.key()) {
            case "compiler.err.operator.cant.be.applied", "compiler.err.operator.cant.be.applied.1" ->
                withMethods(path);
            case "compiler.err.prob.found.req", "compiler.err.cant.apply.symbol" ->
                unwrapped(path).or(() -> wrapped(path));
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

    /** A constructor without {@code new}, a method with it or without brackets, or a call's only keyword. */
    private Optional<String> called(TreePath name) {
        Tree tree = name.getLeaf();
        TreePath outer = name.getParentPath();
        if (outer.getLeaf() instanceof AssignmentTree keyword
                && keyword.getVariable().equals(tree)) {
            TreePath call = outer.getParentPath();
            if (!FailedCall.argumentsOf(call.getLeaf()).contains(keyword)) return Optional.empty();
            String value = code.text(keyword.getExpression());
            return tried(Habit.KEYWORD.rule(), call, code.text(call.getLeaf()).replace(code.text(keyword), value));
        }
        if (outer.getLeaf() instanceof NewClassTree call && call.getIdentifier().equals(tree))
            return tried(
                    "a method is called without new", outer, code.text(call).replaceFirst("^new ", ""));
        if (outer.getLeaf() instanceof MethodInvocationTree call
                && call.getMethodSelect().equals(tree))
            return code.text(tree).matches("(.*\\.)?\\p{Lu}\\w*")
                    ? tried(Habit.NEW.rule(), outer, "new " + code.text(call))
                    : Optional.empty();
        return tree instanceof MemberSelectTree
                ? tried(Habit.CALL.rule(), name, code.text(tree) + "()")
                : Optional.empty();
    }

    /** A method returns something else than its record. */
    private Optional<String> wrapped(TreePath value) {
        if (!(value.getParentPath().getLeaf() instanceof ReturnTree)) return Optional.empty();
        TreePath body = value;
        while (!(body.getLeaf() instanceof MethodTree || body.getLeaf() instanceof LambdaExpressionTree))
            body = body.getParentPath();
        if (!(body.getLeaf() instanceof MethodTree method) || code.start(method) < 0 || method.getReturnType() == null)
            return Optional.empty();
        String type = code.text(method.getReturnType()), rule = "the method has to return a new " + type;
        String names = components(code.type(method.getReturnType())).stream()
                .map(RecordComponentElement::getSimpleName)
                .collect(Collectors.joining(", "));
        if (names.isEmpty()) return Optional.empty();
        return tried(rule, value.getParentPath(), "return new " + type + "(" + code.text(value.getLeaf()) + ");")
                .or(() -> Optional.of(rule + ", with the components " + names));
    }

    /** A record of the cells stands where one of its components is needed. */
    private Optional<String> unwrapped(TreePath path) {
        Tree value = path.getLeaf();
        TypeMirror type =
                code.element(value) instanceof VariableElement variable ? variable.asType() : code.type(value);
        return components(type).stream()
                .map(component -> code.text(value) + "." + component.getSimpleName() + "()")
                .flatMap(read -> tried("one of its components fits here", path, read).stream())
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
            if (!(outer.getLeaf() instanceof ParenthesizedTree)) whole = outer;
        ExpressionTree tree = (ExpressionTree) whole.getLeaf();
        if (!hasMethods(tree)) return Optional.empty();
        String target = tree instanceof CompoundAssignmentTree change ? code.text(change.getVariable()) + " = " : "";
        String rule = (hasProduct(tree) ? Habit.PRODUCT : Habit.OPERATOR).rule();
        return tried(rule, whole, target + withMethods(tree)).or(() -> Optional.of(rule));
    }

    /** {@code X - 2 * G} becomes {@code X.sub(G.mul(2))}. */
    private String withMethods(ExpressionTree operand) {
        ExpressionTree tree = Compilation.withoutParentheses(operand);
        if (!hasMethods(tree)) return code.text(tree);
        List<ExpressionTree> operands = operands(tree);
        if (operands.isEmpty()) return code.text(operand);
        String method = METHODS.get(tree.getKind());
        String left = withMethods(operands.getFirst()), right = withMethods(operands.getLast());
        if (tree instanceof UnaryTree) return left + "." + method + "()";
        if (hasMethods(operands.getFirst())) return left + "." + method + "(" + right + ")";
        return switch (method) {
            case "sub" -> right + ".neg().add(" + left + ")";
            case "div" -> right + ".pow(-1).mul(" + left + ")";
            default -> right + "." + method + "(" + left + ")";
        };
    }

    private static boolean isArithmetic(Tree tree) {
        return tree instanceof ParenthesizedTree || METHODS.containsKey(tree.getKind());
    }

    /** Those of an arithmetic operator; none for other expressions. */
    private static List<ExpressionTree> operands(ExpressionTree tree) {
        if (!isArithmetic(tree)) return List.of();
        return switch (tree) {
            case BinaryTree binary -> List.of(binary.getLeftOperand(), binary.getRightOperand());
            case CompoundAssignmentTree change -> List.of(change.getVariable(), change.getExpression());
            case UnaryTree unary -> List.of(unary.getExpression());
            default -> List.of(Compilation.withoutParentheses(tree));
        };
    }

    /** Whether the value of an expression is meant to be an object with methods for arithmetic. */
    private boolean hasMethods(ExpressionTree tree) {
        return operands(tree).stream().anyMatch(this::hasMethods)
                || code.methods(code.type(tree))
                        .anyMatch(method -> method.getSimpleName().contentEquals("mul"));
    }

    /** Whether two such objects are multiplied, which can mean two things. */
    private boolean hasProduct(ExpressionTree tree) {
        return operands(tree).stream().anyMatch(this::hasProduct)
                || ("mul".equals(METHODS.get(tree.getKind()))
                        && operands(tree).stream().allMatch(this::hasMethods));
    }

    private Optional<String> tried(String rule, TreePath wrong, String replacement) {
        return accepts(wrong, replacement) ? Optional.of(advice(rule, replacement)) : Optional.empty();
    }

    /** Code that would be wrapped gets a line of its own. */
    static String advice(String rule, String corrected) {
        return rule + (rule.length() + corrected.length() < WIDTH ? ": " : ":\n    ") + corrected;
    }

    /** Whether the whole statement around a tree compiles with the replacement. */
    private boolean accepts(TreePath wrong, String replacement) {
        TreePath statement = wrong;
        while (!(statement.getLeaf() instanceof StatementTree)) statement = statement.getParentPath();
        String corrected = code.replacing(wrong.getLeaf(), wrong.getLeaf(), replacement);
        int growth = corrected.length() - code.code().length();
        int start = code.start(statement.getLeaf()), end = code.end(statement.getLeaf()) + growth;
        return compiler.parse(corrected)
                .filter(trial -> trial.attribute().errors().stream()
                        .noneMatch(error -> start <= error.caret() && error.caret() < end))
                .isPresent();
    }
}
