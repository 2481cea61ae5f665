package grapevine.lab.code;

import com.sun.source.tree.BindingPatternTree;
import com.sun.source.tree.CaseTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.EnhancedForLoopTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.TryTree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.net.URI;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/**
 * A statement or declaration of a cell, without comments and layout, and with numbers for the names of its local
 * variables. The tokens come from the text itself, and the compiler's parser only says which of them are variables.
 * Stored files hold hashes of the result, so it must stay as it is.
 *
 * @param freeNames the names that it uses and does not declare, such as {@code Math} and {@code java.util.List}
 * @param variableNames the names that it uses for variables of its own, and so perhaps for classes too
 * @param functions the code of its outermost lambdas, method references and classes
 * @param several whether it declares several variables, of which JShell makes a snippet each
 */
record SourceTokens(
        String text, Set<String> freeNames, Set<String> variableNames, List<String> functions, boolean several) {
    private static final Pattern ESCAPE = Pattern.compile("\\\\\\\\|\\\\u+(\\p{XDigit}{4})");
    private static final Pattern TOKEN = Pattern.compile(
            "(?<comment>//[^\\n\\r]*|/\\*.*?\\*/)|\"\"\"[ \\t\\f]*\\R(?<block>(?:[^\"\\\\]++|\\\\.|\"(?!\"\"))*+)\"\"\""
                    + "|\"(?:[^\"\\\\]++|\\\\.)*+\"|'(?:[^'\\\\]|\\\\.)*+'|\\p{javaJavaIdentifierPart}+|\\+\\+|--|->|\\S",
            Pattern.DOTALL);

    /** Files that hold a statement, a member of a class, or an expression. */
    private static final List<String> FORMS =
            List.of("class $ {{ %s\n;}}", "class $ { %s\n;}", "class $ {{ $ = %s\n;}}");

    /** Empty if the code is no valid Java. */
    static Optional<SourceTokens> of(String code) {
        String plain = ESCAPE.matcher(code)
                .replaceAll(found -> Matcher.quoteReplacement(
                        found.group(1) == null
                                ? found.group()
                                : Character.toString(Integer.parseInt(found.group(1), 16))));
        return FORMS.stream().flatMap(form -> parse(form, plain).stream()).findFirst();
    }

    /** The tokens of a text, by their positions. */
    static NavigableMap<Integer, String> split(String code) {
        NavigableMap<Integer, String> tokens = new TreeMap<>();
        for (Matcher token = TOKEN.matcher(code); token.find(); ) {
            String block = token.group("block");
            if (token.group("comment") == null)
                tokens.put(token.start(), block == null ? token.group() : "\"\"\"" + block.stripIndent() + "\"\"\"");
        }
        return tokens;
    }

    private static Optional<SourceTokens> parse(String form, String code) {
        String file = form.replace("%s", code);
        JavaFileObject source = new SimpleJavaFileObject(URI.create("cells:/Cell.java"), JavaFileObject.Kind.SOURCE) {
            @Override
            public CharSequence getCharContent(boolean ignoreEncodingErrors) {
                return file;
            }
        };
        JavaCompiler javac = ToolProvider.getSystemJavaCompiler();
        DiagnosticCollector<JavaFileObject> problems = new DiagnosticCollector<>();
        try (JavaFileManager files = javac.getStandardFileManager(null, null, null)) {
            JavacTask task = (JavacTask)
                    javac.getTask(Writer.nullWriter(), files, problems, List.of("-proc:none"), null, List.of(source));
            CompilationUnitTree unit = task.parse().iterator().next();
            if (problems.getDiagnostics().stream().anyMatch(problem -> problem.getKind() == Diagnostic.Kind.ERROR))
                return Optional.empty();
            Names names = new Names(unit, Trees.instance(task).getSourcePositions(), code, form.indexOf("%s"));
            names.scan(unit, null);
            return Optional.of(names.result());
        } catch (IOException e) {
            throw new UncheckedIOException("Bug: code in memory cannot be read", e);
        }
    }

    /**
     * A name that holds between two positions; that of a method ends with a parenthesis.
     *
     * @param owner the class around it
     * @param token the position at which a local variable is declared; -1 for a member of a class
     */
    private record Declared(String name, Tree tree, Tree owner, int from, int to, int token) {}

    /** Finds the declaration of each name. */
    private static final class Names extends TreePathScanner<Void, Void> {
        private final CompilationUnitTree unit;
        private final SourcePositions positions;
        private final String code;
        private final int offset;
        private final List<String> functions = new ArrayList<>();
        private int functionsEnd, declarators;
        private final NavigableMap<Integer, String> tokens;
        private final List<Declared> declared = new ArrayList<>();
        private final Map<Integer, Tree> uses = new TreeMap<>(); // the class around each

        Names(CompilationUnitTree unit, SourcePositions positions, String code, int offset) {
            this.unit = unit;
            this.positions = positions;
            this.code = code;
            this.offset = offset;
            tokens = split(code);
        }

        @Override
        public Void scan(Tree tree, Void unused) {
            boolean function = tree instanceof LambdaExpressionTree
                    || tree instanceof MemberReferenceTree
                    || tree instanceof ClassTree
                    || (tree instanceof NewClassTree made && made.getClassBody() != null);
            if (function && start(tree) >= functionsEnd) {
                functionsEnd = Math.min(code.length(), end(tree));
                functions.add(code.substring(start(tree), functionsEnd));
            }
            return super.scan(tree, null);
        }

        @Override
        public Void visitIdentifier(IdentifierTree name, Void unused) {
            if (name.getName().toString().equals(tokens.get(start(name)))) uses.put(start(name), owner());
            return null;
        }

        @Override
        public Void visitClass(ClassTree type, Void unused) {
            for (Tree member : type.getMembers()) {
                String name = "";
                if (member instanceof ClassTree nested)
                    name = nested.getSimpleName().toString();
                if (member instanceof VariableTree field) name = field.getName().toString();
                if (member instanceof MethodTree method) name = method.getName() + "(";
                declared.add(new Declared(name, member, type, start(type), end(type), -1));
            }
            return super.visitClass(type, null);
        }

        /** The scope of a pattern's variable follows the flow of the code, so it keeps its name. */
        @Override
        public Void visitVariable(VariableTree variable, Void unused) {
            TreePath around = getCurrentPath().getParentPath();
            Tree parent = around.getLeaf(), scope = parent;
            if (parent instanceof CaseTree) scope = around.getParentPath().getLeaf();
            if (parent instanceof TryTree attempt) scope = attempt.getBlock();
            String name = variable.getName().toString();
            if (start(variable) == tokens.firstKey()) declarators++;
            int last = variable.getInitializer() == null ? end(variable) : start(variable.getInitializer());
            int token = tokens.headMap(last, false).descendingMap().entrySet().stream()
                    .filter(each -> each.getValue().equals(name))
                    .mapToInt(Map.Entry::getKey)
                    .findFirst()
                    .orElse(Integer.MIN_VALUE);
            boolean written = token >= start(parent); // unlike the parameters of a compact constructor
            int from = parent instanceof EnhancedForLoopTree loop ? start(loop.getStatement()) : token;
            if (written && !(parent instanceof ClassTree) && !(parent instanceof BindingPatternTree))
                declared.add(new Declared(name, variable, owner(), from, end(scope), token));
            return super.visitVariable(variable, null);
        }

        SourceTokens result() {
            List<Integer> locals = declared.stream()
                    .map(Declared::token)
                    .filter(token -> token >= 0)
                    .sorted()
                    .distinct()
                    .toList();
            Set<String> free = new TreeSet<>(), variables = new TreeSet<>();
            List<String> text = new ArrayList<>();
            boolean inLabel = false;
            for (Map.Entry<Integer, String> token : tokens.entrySet()) {
                int at = token.getKey();
                String word = token.getValue();
                inLabel = word.equals("case") || (inLabel && !word.equals("->") && !word.equals(":"));
                Declared meant = uses.containsKey(at) ? declaration(at) : null;
                if (uses.containsKey(at) && meant == null) free.addAll(qualified(at));
                if (meant != null && meant.tree() instanceof VariableTree) variables.add(word);
                if (locals.contains(at)) text.add("#" + locals.indexOf(at));
                else if (meant == null || meant.token() < 0) text.add(word);
                else {
                    // The name may also mean a constant of an enum, or a field that an inner class has inherited.
                    boolean certain = !inLabel && meant.owner().equals(uses.get(at));
                    text.add("#" + locals.indexOf(meant.token()) + (certain ? "" : "#" + word));
                }
            }
            return new SourceTokens(
                    String.join(" ", text).replaceFirst(" ;$", ""), free, variables, functions, declarators > 1);
        }

        /** The innermost one for the name at a position; null if there is none. */
        private Declared declaration(int at) {
            Map.Entry<Integer, String> before = tokens.lowerEntry(at), after = tokens.higherEntry(at);
            boolean called = after != null
                    && after.getValue().equals("(")
                    && (before == null || !before.getValue().equals("new"));
            String name = tokens.get(at) + (called ? "(" : "");
            return declared.stream()
                    .filter(one -> one.name().equals(name) && one.from() <= at && at < one.to())
                    .max(Comparator.comparingInt(Declared::from))
                    .orElse(null);
        }

        /** The name at a position, and each longer one that dots make of it. */
        private List<String> qualified(int at) {
            Iterator<String> rest = tokens.tailMap(at, true).values().iterator();
            List<String> names = new ArrayList<>(List.of(rest.next()));
            while (rest.hasNext() && rest.next().equals("."))
                names.add(names.get(names.size() - 1) + "." + rest.next());
            return names;
        }

        private Tree owner() {
            TreePath path = getCurrentPath();
            while (!(path.getLeaf() instanceof ClassTree)) path = path.getParentPath();
            return path.getLeaf();
        }

        private int start(Tree tree) {
            return (int) positions.getStartPosition(unit, tree) - offset;
        }

        private int end(Tree tree) {
            return (int) positions.getEndPosition(unit, tree) - offset;
        }
    }
}
