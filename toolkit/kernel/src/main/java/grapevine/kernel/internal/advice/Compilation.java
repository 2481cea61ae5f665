package grapevine.kernel.internal.advice;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;
import javax.lang.model.util.Types;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaFileObject;

/** The compiler's trees and errors for some code. Positions are offsets in that code. */
final class Compilation {
    private final JavacTask task;
    private final DiagnosticCollector<JavaFileObject> problems;
    private final String code;
    private final int offset;
    private final CompilationUnitTree unit;
    private final Trees trees;

    /** Parses the task's one file, in which the code begins at the offset. */
    Compilation(JavacTask task, DiagnosticCollector<JavaFileObject> problems, String code, int offset)
            throws IOException {
        this.task = task;
        this.problems = problems;
        this.code = code;
        this.offset = offset;
        unit = task.parse().iterator().next();
        trees = Trees.instance(task);
    }

    /** Resolves names and types, which costs much more than parsing. */
    Compilation attribute() {
        try {
            task.analyze();
            return this;
        } catch (IOException e) {
            throw new UncheckedIOException("the class path of the cells cannot be read", e);
        }
    }

    List<Problem> errors() {
        return problems.getDiagnostics().stream()
                .filter(d -> d.getKind() == Diagnostic.Kind.ERROR)
                .map(d -> new Problem(
                        d.getCode(),
                        inCode(d.getStartPosition()),
                        inCode(d.getEndPosition()),
                        inCode(d.getPosition()),
                        d.getMessage(Locale.ENGLISH).replaceAll("REPL\\.Trial\\$\\.?", "")))
                .toList();
    }

    private int inCode(long position) {
        return (int) position - offset;
    }

    /** All trees of the code, each before its parts. */
    List<TreePath> paths() {
        List<TreePath> paths = new ArrayList<>();
        new TreePathScanner<Void, Void>() {
            @Override
            public Void scan(Tree tree, Void unused) {
                if (tree != null && start(tree) >= 0 && end(tree) > start(tree))
                    paths.add(new TreePath(getCurrentPath(), tree));
                return super.scan(tree, null);
            }
        }.scan(new TreePath(unit), null);
        return paths;
    }

    /** The expression that an error underlines. */
    Optional<TreePath> underlined(Problem problem) {
        return paths().stream()
                .filter(path -> path.getLeaf() instanceof ExpressionTree)
                .filter(path -> start(path.getLeaf()) == problem.start() && end(path.getLeaf()) == problem.end())
                .findFirst();
    }

    /** Whether a statement or expression is inside no other of the code. */
    boolean isTopLevel(TreePath path) {
        return start(path.getParentPath().getLeaf()) < 0;
    }

    int start(Tree tree) {
        return inCode(trees.getSourcePositions().getStartPosition(unit, tree));
    }

    int end(Tree tree) {
        return Math.min(code.length(), inCode(trees.getSourcePositions().getEndPosition(unit, tree)));
    }

    String code() {
        return code;
    }

    /** The code with a text instead of the trees from the first to the last. */
    String replacing(Tree first, Tree last, String text) {
        return code.substring(0, start(first)) + text + code.substring(end(last));
    }

    /** The source of a tree, on one line. */
    String text(Tree tree) {
        return code.substring(start(tree), end(tree))
                .replaceAll("\\s*\n\\s*(?=\\.)", "")
                .replaceAll("\\s*\n\\s*", " ");
    }

    /** The type of a tree; of the kind {@code NONE} if it has none. */
    TypeMirror type(Tree tree) {
        TypeMirror type = trees.getTypeMirror(new TreePath(new TreePath(unit), tree));
        return type == null ? types().getNoType(TypeKind.NONE) : type;
    }

    /** The class that a tree names, even if its use is an error, as in a wrong call of its constructor. */
    TypeMirror namedType(Tree tree) {
        return element(tree) instanceof TypeElement named ? named.asType() : type(tree);
    }

    /** What a tree names, or null. */
    Element element(Tree tree) {
        return trees.getElement(new TreePath(new TreePath(unit), tree));
    }

    Types types() {
        return task.getTypes();
    }

    /** The methods of a class or interface, with inherited ones; none for other types. */
    Stream<ExecutableElement> methods(TypeMirror type) {
        if (type.getKind() == TypeKind.TYPEVAR || type.getKind() == TypeKind.INTERSECTION)
            return methods(types().erasure(type));
        if (type.getKind() != TypeKind.DECLARED) return Stream.empty();
        return ElementFilter.methodsIn(task.getElements().getAllMembers((TypeElement) types().asElement(type))).stream()
                .filter(method -> !method.getModifiers().contains(Modifier.PRIVATE));
    }

    /** The qualified name of a class or interface; empty for other types. */
    String name(TypeMirror type) {
        return type.getKind() == TypeKind.DECLARED ? types().asElement(type).toString() : "";
    }

    /** The name by which a class or interface is loaded; empty for other types. */
    String binaryName(TypeMirror type) {
        if (type.getKind() == TypeKind.TYPEVAR || type.getKind() == TypeKind.INTERSECTION)
            return binaryName(types().erasure(type));
        if (type.getKind() != TypeKind.DECLARED) return "";
        return task.getElements()
                .getBinaryName((TypeElement) types().asElement(type))
                .toString();
    }

    /** The qualified names of a class and all its supertypes. */
    Stream<String> lineage(TypeMirror type) {
        if (type.getKind() != TypeKind.DECLARED) return Stream.empty();
        return Stream.concat(
                Stream.of(name(type)), types().directSupertypes(type).stream().flatMap(this::lineage));
    }

    boolean isA(TypeMirror type, Class<?> supertype) {
        return lineage(type).anyMatch(supertype.getCanonicalName()::equals);
    }

    static ExpressionTree withoutParentheses(ExpressionTree tree) {
        return tree instanceof ParenthesizedTree outer ? withoutParentheses(outer.getExpression()) : tree;
    }
}
