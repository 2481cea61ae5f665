package grapevine.kernel.internal.advice;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.PrimitiveTypeTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.TypeCastTree;
import com.sun.source.util.TreePath;
import java.util.Locale;
import java.util.Optional;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;

/** A division of integers, such as {@code 1 / 2}, whose result is used as a fraction. */
final class IntegerDivision implements Trap {

    @Override
    public boolean mayOccurIn(SourceText text) {
        return text.mask().contains("/");
    }

    @Override
    public boolean suspects(Compilation code, TreePath path) {
        return path.getLeaf().getKind() == Tree.Kind.DIVIDE && !isPlainlyFraction(path.getLeaf());
    }

    private static boolean isPlainlyFraction(Tree tree) {
        if (tree instanceof ParenthesizedTree outer) return isPlainlyFraction(outer.getExpression());
        if (tree instanceof BinaryTree binary)
            return isPlainlyFraction(binary.getLeftOperand()) || isPlainlyFraction(binary.getRightOperand());
        if (tree instanceof TypeCastTree cast && cast.getType() instanceof PrimitiveTypeTree type)
            return type.getPrimitiveTypeKind() == TypeKind.DOUBLE || type.getPrimitiveTypeKind() == TypeKind.FLOAT;
        return tree.getKind() == Tree.Kind.DOUBLE_LITERAL || tree.getKind() == Tree.Kind.FLOAT_LITERAL;
    }

    @Override
    public Optional<Warning> check(Compilation code, TreePath path) {
        BinaryTree division = (BinaryTree) path.getLeaf();
        NumericContext numbers = new NumericContext(code);
        if (!numbers.isInteger(code.type(division)) || losesNothing(numbers, division)) return Optional.empty();
        TypeMirror wanted = numbers.wanted(path);
        if (!numbers.isFraction(wanted) && !isLostFraction(numbers, division, wanted)) return Optional.empty();
        String text = code.text(division);
        String result =
                numbers.constant(division).map(value -> "it is " + value).orElse("the remainder is lost");
        return Optional.of(new Warning(
                code.start(division),
                code.end(division),
                text + " divides integers, so " + result,
                String.format(
                        Locale.ROOT,
                        "write %s, or (%s) (%s) if you mean that",
                        exact(text, numbers.isFloat(wanted)),
                        code.type(division),
                        text)));
    }

    /** Nobody writes {@code 1 / 10} or {@code var w = 1 / n} for 0, even where any type would do. */
    private static boolean isLostFraction(NumericContext numbers, BinaryTree division, TypeMirror wanted) {
        if (numbers.isInteger(wanted)) return false;
        return numbers.constant(division).equals(Optional.of(0L))
                || (wanted.getKind() == TypeKind.NONE
                        && numbers.constant(division.getLeftOperand()).equals(Optional.of(1L)));
    }

    /** Also true for a division by 0, which is not silent. */
    private static boolean losesNothing(NumericContext numbers, BinaryTree division) {
        return numbers.constant(division.getRightOperand())
                .filter(divisor -> Math.abs(divisor) <= 1 || isMultiple(numbers, division.getLeftOperand(), divisor))
                .isPresent();
    }

    private static boolean isMultiple(NumericContext numbers, ExpressionTree tree, long divisor) {
        if (numbers.constant(tree).filter(value -> value % divisor == 0).isPresent()) return true;
        if (!(Compilation.withoutParentheses(tree) instanceof BinaryTree product)
                || product.getKind() != Tree.Kind.MULTIPLY) return false;
        ExpressionTree a = product.getLeftOperand();
        ExpressionTree b = product.getRightOperand();
        return isMultiple(numbers, a, divisor)
                || isMultiple(numbers, b, divisor)
                || (divisor == 2 && (differByOne(numbers, a, b) || differByOne(numbers, b, a)));
    }

    /** As the factors of {@code n * (n - 1)}, one of which is even. */
    private static boolean differByOne(NumericContext numbers, ExpressionTree a, ExpressionTree b) {
        return Compilation.withoutParentheses(b) instanceof BinaryTree sum
                && (sum.getKind() == Tree.Kind.PLUS || sum.getKind() == Tree.Kind.MINUS)
                && numbers.code()
                        .text(sum.getLeftOperand())
                        .equals(numbers.code().text(a))
                && numbers.constant(sum.getRightOperand()).equals(Optional.of(1L));
    }

    private static String exact(String division, boolean asFloat) {
        String literal = division.replaceFirst("^-?[1-9]\\d*\\b", asFloat ? "$0f" : "$0.0");
        return literal.equals(division) ? (asFloat ? "(float) " : "(double) ") + division : literal;
    }
}
