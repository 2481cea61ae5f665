package grapevine.kernel.internal.advice;

import com.sun.source.tree.ArrayAccessTree;
import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.CompoundAssignmentTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.UnaryTree;
import com.sun.source.util.TreePath;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;

/** Recognises operators that Python has for arrays, lists and other objects, and Java only for numbers. */
record OverloadedOperators(Compilation code) {
    private static final Set<Tree.Kind> ARITHMETIC = Set.of(
            Tree.Kind.PLUS,
            Tree.Kind.MINUS,
            Tree.Kind.MULTIPLY,
            Tree.Kind.DIVIDE,
            Tree.Kind.UNARY_MINUS,
            Tree.Kind.PARENTHESIZED);

    /** For an operator that cannot be applied to its operands. */
    Optional<Rewrite> operator(TreePath path) {
        Tree tree = path.getLeaf();
        List<ExpressionTree> operands = operands(tree);
        if (tree.getKind() == Tree.Kind.XOR) return power((BinaryTree) tree);
        if (methodNames(tree.getKind()).isEmpty()) return Optional.empty();
        if (operands.stream().anyMatch(operand -> isNumberArray(code.type(operand)))) return elementwise(path);
        ExpressionTree left = operands.get(0);
        String argument = operands.size() == 1 ? "" : code.text(Compilation.withoutParentheses(operands.get(1)));
        String assignment = tree instanceof CompoundAssignmentTree ? code.text(left) + " = " : "";
        return method(left, tree.getKind())
                .map(name -> assignment + code.receiver(left) + "." + name + "(" + argument + ")")
                .or(() -> tree instanceof BinaryTree binary ? reflected(binary) : Optional.empty())
                .map(java -> Rewrite.of(Habit.OPERATOR, code, withParentheses(path), java));
    }

    /** A call needs no brackets around it, unless they belong to a statement. */
    private static Tree withParentheses(TreePath path) {
        TreePath outer = path.getParentPath();
        return outer.getLeaf() instanceof ParenthesizedTree
                        && outer.getParentPath().getLeaf() instanceof ExpressionTree
                ? outer.getLeaf()
                : path.getLeaf();
    }

    /** With a number on the left, the method is that of the right operand. */
    private Optional<String> reflected(BinaryTree tree) {
        ExpressionTree object = tree.getRightOperand();
        String receiver = code.receiver(object) + ".";
        String argument = "(" + code.text(Compilation.withoutParentheses(tree.getLeftOperand())) + ")";
        return switch (tree.getKind()) {
            case PLUS, MULTIPLY -> method(object, tree.getKind()).map(name -> receiver + name + argument);
            case MINUS -> method(object, Tree.Kind.UNARY_MINUS).map(name -> receiver + name + "().add" + argument);
            case DIVIDE -> method(object, Tree.Kind.MULTIPLY).map(name -> receiver + "pow(-1)." + name + argument);
            default -> Optional.empty();
        };
    }

    /** The method for an operator. It returns its own type, unlike {@code List.add}. */
    private Optional<String> method(ExpressionTree object, Tree.Kind operator) {
        TypeMirror type = code.type(object);
        return methodNames(operator).stream()
                .filter(name -> code.methods(type, name, operator == Tree.Kind.UNARY_MINUS ? 0 : 1)
                        .anyMatch(method -> code.name(method.getReturnType()).equals(code.name(type))))
                .findFirst();
    }

    private static List<String> methodNames(Tree.Kind operator) {
        return switch (operator) {
            case PLUS, PLUS_ASSIGNMENT -> List.of("add", "plus");
            case MINUS, MINUS_ASSIGNMENT -> List.of("sub", "subtract", "minus");
            case MULTIPLY, MULTIPLY_ASSIGNMENT -> List.of("mul", "multiply", "repeat");
            case DIVIDE, DIVIDE_ASSIGNMENT -> List.of("div", "divide");
            case UNARY_MINUS -> List.of("neg", "negate");
            case LESS_THAN -> List.of("lt");
            case LESS_THAN_EQUAL -> List.of("lte");
            case GREATER_THAN -> List.of("gt");
            case GREATER_THAN_EQUAL -> List.of("gte");
            default -> List.of();
        };
    }

    private Optional<Rewrite> power(BinaryTree xor) {
        if (operands(xor).stream().anyMatch(operand -> code.type(operand).getKind() == TypeKind.BOOLEAN))
            return Optional.empty();
        int start = code.end(xor.getLeftOperand());
        int end = code.start(xor.getRightOperand());
        return Optional.of(Rewrite.of(Habit.POWER, start, end, "**").onlyIfItCompiles());
    }

    /** For an object as the first argument of {@code Math.pow} or a similar function, if it has such a method. */
    Optional<Rewrite> mathFunction(TreePath argument) {
        if (!(argument.getParentPath().getLeaf() instanceof MethodInvocationTree call)
                || !(call.getMethodSelect() instanceof MemberSelectTree select)
                || !code.text(select.getExpression()).equals("Math")
                || call.getArguments().isEmpty()) return Optional.empty();
        ExpressionTree object = call.getArguments().get(0);
        String name = select.getIdentifier().toString();
        if (!code.hasMethod(code.type(object), name, call.getArguments().size() - 1)) return Optional.empty();
        String others = call.getArguments().stream().skip(1).map(code::text).collect(Collectors.joining(", "));
        return Optional.of(
                Rewrite.of(Habit.OPERATOR, code, call, code.receiver(object) + "." + name + "(" + others + ")")
                        .onlyIfItCompiles());
    }

    /** Translates the whole formula of which the path is a part. */
    private Optional<Rewrite> elementwise(TreePath path) {
        Tree formula = path.getLeaf();
        if (!ARITHMETIC.contains(formula.getKind()))
            return Optional.of(Rewrite.of(Habit.ARRAY_ARITHMETIC, code, formula));
        if (ARITHMETIC.contains(path.getParentPath().getLeaf().getKind())) return elementwise(path.getParentPath());
        List<Tree> arrays = arrays(formula).toList();
        String index = new SourceText(code.code()).has("\\bi\\b") ? "index" : "i";
        StringBuilder entry = new StringBuilder(code.code().substring(code.start(formula), code.end(formula)));
        for (int i = arrays.size() - 1; i >= 0; i--)
            entry.insert(code.end(arrays.get(i)) - code.start(formula), "[" + index + "]");
        String java = String.format(
                Locale.ROOT,
                "IntStream.range(0, %s.length).mapToDouble(%s -> %s).toArray()",
                code.text(arrays.get(0)),
                index,
                entry);
        return Optional.of(Rewrite.of(Habit.ARRAY_ARITHMETIC, code, formula, java));
    }

    private Stream<Tree> arrays(Tree formula) {
        if (ARITHMETIC.contains(formula.getKind()))
            return operands(formula).stream().flatMap(this::arrays);
        return isNumberArray(code.type(formula)) ? Stream.of(formula) : Stream.empty();
    }

    private static boolean isNumberArray(TypeMirror type) {
        return type instanceof ArrayType array
                && (array.getComponentType().getKind().isPrimitive() || isNumberArray(array.getComponentType()));
    }

    private static List<ExpressionTree> operands(Tree tree) {
        if (tree instanceof BinaryTree binary) return List.of(binary.getLeftOperand(), binary.getRightOperand());
        if (tree instanceof CompoundAssignmentTree assignment)
            return List.of(assignment.getVariable(), assignment.getExpression());
        if (tree instanceof ParenthesizedTree outer) return List.of(outer.getExpression());
        return tree instanceof UnaryTree unary ? List.of(unary.getExpression()) : List.of();
    }

    /** For square brackets after something that is no array. */
    Optional<Rewrite> index(TreePath path) {
        ArrayAccessTree access = (ArrayAccessTree) path.getLeaf();
        TypeMirror type = code.type(access.getExpression());
        boolean string = code.isA(type, String.class);
        if (!string && !code.hasMethod(type, "get", 1)) return Optional.empty();
        String receiver = code.text(access.getExpression());
        String index = PythonLiterals.doubleQuoted(code.text(access.getIndex()));
        if (index.matches("-\\d+") && (string || code.isA(type, List.class)))
            index = receiver + (string ? ".length() - " : ".size() - ") + index.substring(1);
        if (path.getParentPath().getLeaf() instanceof AssignmentTree assignment
                && assignment.getVariable().equals(access)) {
            String setter = code.isA(type, Map.class) ? ".put(" : ".set(";
            return Optional.of(Rewrite.of(
                    Habit.INDEX,
                    code,
                    assignment,
                    receiver + setter + index + ", " + code.text(assignment.getExpression()) + ")"));
        }
        return Optional.of(
                Rewrite.of(Habit.INDEX, code, access, receiver + (string ? ".charAt(" : ".get(") + index + ")"));
    }
}
