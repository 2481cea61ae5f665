package grapevine.kernel.internal.advice;

import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.TreePath;
import java.util.List;
import java.util.Optional;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeMirror;

/**
 * What the user typed where the compiler refused a call or a name.
 *
 * @param owner the binary name of the class whose method or constructor is called; empty for a bare name
 * @param name the name of the member, the bare name, or {@link #CONSTRUCTOR}
 * @param onType whether the call is made on the class rather than on an object; for a bare name, whether it has brackets, as a constructor has and a variable has not
 * @param outer the call that has this one as an argument
 * @param index which argument of the outer call this one is
 */
public record FailedCall(
        String owner, String name, boolean onType, List<Argument> arguments, Optional<FailedCall> outer, int index) {
    public static final String CONSTRUCTOR = "new";

    private static final String OF_CALLS = "compiler\\.err\\.(cant\\.(resolve|apply)|report\\.access|not\\.def\\.public"
            + "|abstract\\.cant\\.be\\.instantiated|non-static\\.cant|invalid\\.mref).*";

    static Optional<FailedCall> behind(Compilation code, Problem error) {
        Optional<TreePath> underlined = code.underlined(error);
        if (error.key().matches(OF_CALLS))
            return underlined.map(FailedCall::withArguments).flatMap(path -> of(code, path));
        return underlined
                .filter(path -> error.key().equals("compiler.err.prob.found.req") && indexOf(path) >= 0)
                .flatMap(path -> of(code, path.getParentPath()));
    }

    /** The call whose types the compiler could not infer. It blames the whole call, its name, or an argument. */
    static Optional<FailedCall> notInferred(Compilation code, Problem error) {
        return code.underlined(error)
                .filter(path -> path.getLeaf() instanceof MethodInvocationTree)
                .flatMap(path -> of(code, path))
                .or(() -> behind(code, error));
    }

    private static Optional<FailedCall> of(Compilation code, TreePath path) {
        Tree tree = path.getLeaf(), callee = callee(tree);
        List<Argument> arguments = argumentsOf(tree).stream()
                .map(argument -> Argument.of(code, argument))
                .toList();
        int index = indexOf(path);
        Optional<FailedCall> outer = index < 0 ? Optional.empty() : of(code, path.getParentPath());
        TypeMirror type = code.namedType(callee);
        if (tree instanceof NewClassTree && !code.binaryName(type).isEmpty())
            return Optional.of(new FailedCall(code.binaryName(type), CONSTRUCTOR, true, arguments, outer, index));
        if (callee instanceof IdentifierTree)
            return Optional.of(new FailedCall("", code.text(callee), !callee.equals(tree), arguments, outer, index));
        if (callee instanceof MemberReferenceTree reference) { // it probably gets the value that follows it
            List<Argument> next = outer.stream()
                    .flatMap(call -> call.arguments().stream().skip(index + 1L).limit(1))
                    .toList();
            return Optional.of(code.binaryName(code.namedType(reference.getQualifierExpression())))
                    .filter(owner -> !owner.isEmpty())
                    .map(owner -> new FailedCall(owner, reference.getName().toString(), false, next, outer, index));
        }
        if (!(callee instanceof MemberSelectTree member)) return Optional.empty();
        boolean onType = code.element(member.getExpression()) instanceof TypeElement;
        return Optional.of(code.binaryName(code.type(member.getExpression())))
                .filter(owner -> !owner.isEmpty())
                .map(owner ->
                        new FailedCall(owner, member.getIdentifier().toString(), onType, arguments, outer, index));
    }

    private static TreePath withArguments(TreePath name) {
        return callee(name.getParentPath().getLeaf()).equals(name.getLeaf()) ? name.getParentPath() : name;
    }

    private static Tree callee(Tree tree) {
        if (tree instanceof MethodInvocationTree call) return call.getMethodSelect();
        return tree instanceof NewClassTree call ? call.getIdentifier() : tree;
    }

    static List<? extends Tree> argumentsOf(Tree tree) {
        if (tree instanceof MethodInvocationTree call) return call.getArguments();
        return tree instanceof NewClassTree call ? call.getArguments() : List.of();
    }

    private static int indexOf(TreePath argument) {
        return argumentsOf(argument.getParentPath().getLeaf()).indexOf(argument.getLeaf());
    }
}
