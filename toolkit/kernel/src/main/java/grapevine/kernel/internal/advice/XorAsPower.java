package grapevine.kernel.internal.advice;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.TreePath;
import java.math.BigInteger;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;

/** An exclusive or that reads as a power, such as {@code 10^2} or {@code n^2}. */
final class XorAsPower implements Trap {
    private static final Pattern DECIMAL = Pattern.compile("-?(0|[1-9]\\d*)[lL]?");
    private static final Pattern BITS = Pattern.compile("0[\\dxXbB_].*");
    private static final Set<Tree.Kind> ARITHMETIC =
            Set.of(Tree.Kind.PLUS, Tree.Kind.MINUS, Tree.Kind.MULTIPLY, Tree.Kind.DIVIDE, Tree.Kind.XOR);
    private static final Set<Tree.Kind> BITWISE = Set.of(
            Tree.Kind.AND,
            Tree.Kind.OR,
            Tree.Kind.BITWISE_COMPLEMENT,
            Tree.Kind.LEFT_SHIFT,
            Tree.Kind.RIGHT_SHIFT,
            Tree.Kind.UNSIGNED_RIGHT_SHIFT);

    @Override
    public boolean mayOccurIn(SourceText text) {
        return text.mask().contains("^");
    }

    @Override
    public boolean suspects(Compilation code, TreePath path) {
        return path.getLeaf().getKind() == Tree.Kind.XOR;
    }

    @Override
    public Optional<Warning> check(Compilation code, TreePath path) {
        BinaryTree xor = (BinaryTree) path.getLeaf();
        NumericContext numbers = new NumericContext(code);
        ExpressionTree base = nearest(xor.getLeftOperand(), BinaryTree::getRightOperand);
        ExpressionTree exponent = nearest(xor.getRightOperand(), BinaryTree::getLeftOperand);
        if (!numbers.isInteger(code.type(xor)) || isBits(code, base) || isBits(code, exponent) || isMasked(path))
            return Optional.empty();
        String a = code.text(base);
        String b = code.text(exponent);
        boolean unspaced = code.end(base) + 1 == code.start(exponent);
        boolean power = a.matches("(2|10)[lL]?")
                || (unspaced && (b.matches("[23]") || (isDecimal(a) && isDecimal(b))))
                || (isDecimal(b) && numbers.isFraction(numbers.wanted(path)));
        if (!power) return Optional.empty();
        String deliberate = isDecimal(b) ? a + " ^ " + hexadecimal(b) : hexadecimal(a) + " ^ " + b;
        TypeMirror wanted = numbers.wanted(path);
        String cast = wanted.getKind().isPrimitive() && wanted.getKind() != TypeKind.DOUBLE && !b.startsWith("-")
                ? "(" + wanted + ") "
                : "";
        return Optional.of(new Warning(
                code.start(base),
                code.end(exponent),
                "^ is the exclusive or of bits, not a power",
                String.format(
                        Locale.ROOT, "write %sMath.pow(%s, %s), or %s if you mean that", cast, a, b, deliberate)));
    }

    /** The operand beside the sign: Java reads {@code 3 * 10^2} as {@code (3 * 10) ^ 2}. */
    private static ExpressionTree nearest(ExpressionTree operand, Function<BinaryTree, ExpressionTree> side) {
        return ARITHMETIC.contains(operand.getKind()) ? nearest(side.apply((BinaryTree) operand), side) : operand;
    }

    private static boolean isBits(Compilation code, ExpressionTree operand) {
        return BITWISE.contains(Compilation.withoutParentheses(operand).getKind())
                || BITS.matcher(code.text(operand).replace("-", "")).matches();
    }

    private static boolean isMasked(TreePath path) {
        Tree parent = path.getParentPath().getLeaf();
        return parent instanceof ParenthesizedTree
                ? isMasked(path.getParentPath())
                : BITWISE.contains(parent.getKind());
    }

    private static boolean isDecimal(String operand) {
        return DECIMAL.matcher(operand).matches();
    }

    private static String hexadecimal(String decimal) {
        return Pattern.compile("\\d+")
                .matcher(decimal)
                .replaceFirst(digits -> "0x" + new BigInteger(digits.group()).toString(16));
    }
}
