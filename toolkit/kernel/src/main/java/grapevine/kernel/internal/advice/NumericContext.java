package grapevine.kernel.internal.advice;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.NewArrayTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.SwitchExpressionTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.UnaryTree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreePath;
import java.util.Optional;
import java.util.Set;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.PrimitiveType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;

/** Finds the type to which Java converts an integer, following it through sums, products and conditions. */
record NumericContext(Compilation code) {
    private static final Set<String> INTEGERS =
            Set.of("java.lang.Integer", "java.lang.Long", "java.lang.Short", "java.lang.Byte");
    private static final Set<String> FRACTIONS = Set.of("java.lang.Double", "java.lang.Float", "java.lang.Number");

    boolean isInteger(TypeMirror type) {
        return INTEGERS.contains(boxed(type));
    }

    /** Whether the type is meant to hold fractions. */
    boolean isFraction(TypeMirror type) {
        return FRACTIONS.contains(boxed(type));
    }

    boolean isFloat(TypeMirror type) {
        return boxed(type).equals("java.lang.Float");
    }

    private String boxed(TypeMirror type) {
        return type.getKind().isPrimitive()
                ? code.types().boxedClass((PrimitiveType) type).toString()
                : code.name(type);
    }

    /** The type that the surrounding code asks for; of the kind {@code NONE} if it takes any, as {@code var} does. */
    TypeMirror wanted(TreePath path) {
        Tree value = path.getLeaf();
        TreePath outer = path.getParentPath();
        Tree parent = outer.getLeaf();
        return switch (parent.getKind()) {
            case PARENTHESIZED, UNARY_MINUS, UNARY_PLUS, PLUS, MINUS, MULTIPLY, DIVIDE, XOR, CONDITIONAL_EXPRESSION ->
                through(outer);
            case LESS_THAN, LESS_THAN_EQUAL, GREATER_THAN, GREATER_THAN_EQUAL, EQUAL_TO, NOT_EQUAL_TO -> {
                BinaryTree comparison = (BinaryTree) parent;
                yield code.type(
                        value.equals(comparison.getLeftOperand())
                                ? comparison.getRightOperand()
                                : comparison.getLeftOperand());
            }
            case TYPE_CAST, ASSIGNMENT, PLUS_ASSIGNMENT, MINUS_ASSIGNMENT, MULTIPLY_ASSIGNMENT, DIVIDE_ASSIGNMENT ->
                code.type(parent);
            case VARIABLE -> isVar((VariableTree) parent) ? any() : code.type(parent);
            case NEW_ARRAY ->
                !((NewArrayTree) parent).getDimensions().contains(value) && code.type(parent) instanceof ArrayType array
                        ? array.getComponentType()
                        : code.type(value);
            case METHOD_INVOCATION ->
                argument(outer, ((MethodInvocationTree) parent).getArguments().indexOf(value));
            case NEW_CLASS ->
                argument(outer, ((NewClassTree) parent).getArguments().indexOf(value));
            case RETURN, LAMBDA_EXPRESSION -> returned(outer);
            case CASE, YIELD -> yielded(outer);
            default -> code.type(value);
        };
    }

    private TypeMirror through(TreePath result) {
        TypeMirror type = code.type(result.getLeaf());
        return isInteger(type) ? wanted(result) : type;
    }

    private boolean isVar(VariableTree variable) {
        return variable.getType() == null
                || code.end(variable.getType()) < 0
                || code.text(variable.getType()).equals("var");
    }

    private TypeMirror argument(TreePath call, int index) {
        if (index < 0
                || !(code.element(call.getLeaf()) instanceof ExecutableElement method)
                || method.getParameters().isEmpty()) return any();
        if (method.getEnclosingElement().toString().equals("java.lang.Math")) {
            String name = method.getSimpleName().toString();
            if (Set.of("min", "max", "abs").contains(name)) return through(call);
            if (name.equals("floor")) return code.types().getPrimitiveType(TypeKind.INT);
        }
        int last = method.getParameters().size() - 1;
        TypeMirror type = method.getParameters().get(Math.min(index, last)).asType();
        return method.isVarArgs() && index >= last ? ((ArrayType) type).getComponentType() : type;
    }

    private TypeMirror returned(TreePath path) {
        for (Tree outer : path) {
            if (outer instanceof MethodTree method)
                return method.getReturnType() == null ? any() : code.type(method.getReturnType());
            if (outer instanceof LambdaExpressionTree)
                return code.methods(code.type(outer))
                        .filter(method -> method.getModifiers().contains(Modifier.ABSTRACT))
                        .map(ExecutableElement::getReturnType)
                        .findFirst()
                        .orElse(any());
        }
        return any();
    }

    private TypeMirror yielded(TreePath path) {
        if (path == null) return any();
        return path.getLeaf() instanceof SwitchExpressionTree ? through(path) : yielded(path.getParentPath());
    }

    private TypeMirror any() {
        return code.types().getNoType(TypeKind.NONE);
    }

    /** The value of an expression of integer literals and constants. */
    Optional<Long> constant(ExpressionTree expression) {
        ExpressionTree tree = Compilation.withoutParentheses(expression);
        if (tree.getKind() == Tree.Kind.UNARY_MINUS)
            return constant(((UnaryTree) tree).getExpression()).map(value -> -value);
        if (tree instanceof BinaryTree binary)
            return constant(binary.getLeftOperand())
                    .flatMap(a -> constant(binary.getRightOperand()).flatMap(b -> fold(tree.getKind(), a, b)));
        Object value = tree instanceof LiteralTree literal
                ? literal.getValue()
                : code.element(tree) instanceof VariableElement variable ? variable.getConstantValue() : null;
        return value instanceof Integer || value instanceof Long
                ? Optional.of(((Number) value).longValue())
                : Optional.empty();
    }

    private static Optional<Long> fold(Tree.Kind operator, long a, long b) {
        return switch (operator) {
            case PLUS -> Optional.of(a + b);
            case MINUS -> Optional.of(a - b);
            case MULTIPLY -> Optional.of(a * b);
            case DIVIDE -> b == 0 ? Optional.empty() : Optional.of(a / b);
            default -> Optional.empty();
        };
    }
}
