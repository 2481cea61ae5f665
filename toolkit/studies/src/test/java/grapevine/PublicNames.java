package grapevine;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** The public types of a project outside its machinery, and their members. It parses the sources and builds nothing. */
final class PublicNames {
    private record Member(String name, int parameters, boolean varargs) {
        boolean fits(Mention mention) {
            int given = mention.arguments();
            return name.equals(mention.member())
                    && (given == Mention.ANY || given == parameters || (varargs && given >= parameters - 1));
        }
    }

    private final Set<String> types = new HashSet<>();
    private final Map<String, List<Member>> members =
            new HashMap<>(); // also of the types that others only inherit from
    private final Map<String, List<String>> parents = new HashMap<>();

    PublicNames(Path root) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            var sources = files.getJavaFileObjectsFromPaths(sources(root));
            for (CompilationUnitTree unit :
                    ((JavacTask) compiler.getTask(null, files, null, null, null, sources)).parse())
                for (Tree declared : unit.getTypeDecls())
                    if (declared instanceof ClassTree type) add(type, isPublic(type.getModifiers(), false));
        }
    }

    private static List<Path> sources(Path root) throws IOException {
        List<Path> sources = new ArrayList<>();
        try (Stream<Path> modules = Files.list(root.resolve("toolkit"))) {
            for (Path folder : modules.map(module -> module.resolve("src/main/java"))
                    .filter(Files::exists)
                    .toList())
                try (Stream<Path> files = Files.walk(folder)) {
                    files.filter(file -> folder.relativize(file)
                                    .toString()
                                    .matches("grapevine.(?!base.|lab.|internal.)(\\w+\\W)?[\\w-]+\\.java"))
                            .forEach(sources::add);
                }
        }
        return sources;
    }

    boolean has(Mention mention) {
        if (mention.type().isEmpty()) return types.stream().anyMatch(type -> offers(type, mention));
        return types.contains(mention.type()) && (mention.member().isEmpty() || offers(mention.type(), mention));
    }

    private boolean offers(String type, Mention mention) {
        List<String> lineage = new ArrayList<>(List.of(type)); // namesakes count as one type, so it may have cycles
        for (int k = 0; k < lineage.size(); k++)
            for (String parent : parents.getOrDefault(lineage.get(k), List.of()))
                if (!lineage.contains(parent)) lineage.add(parent);
        return lineage.stream()
                .flatMap(owner -> members.getOrDefault(owner, List.of()).stream())
                .anyMatch(member -> member.fits(mention));
    }

    private void add(ClassTree type, boolean visible) {
        String name = type.getSimpleName().toString();
        if (visible) types.add(name);
        Stream.concat(Stream.ofNullable(type.getExtendsClause()), type.getImplementsClause().stream())
                .map(parent -> parent.toString().replaceFirst("<.*", "").replaceFirst(".*\\.", ""))
                .forEach(parents.computeIfAbsent(name, any -> new ArrayList<>())::add);
        List<Member> own = members.computeIfAbsent(name, any -> new ArrayList<>());
        boolean inInterface = type.getKind() == Tree.Kind.INTERFACE;
        for (Tree member : type.getMembers()) {
            if (member instanceof MethodTree method && isPublic(method.getModifiers(), inInterface))
                own.add(of(method));
            if (member instanceof VariableTree field && isPublic(field.getModifiers(), inInterface))
                own.add(new Member(field.getName().toString(), 0, false));
            if (member instanceof ClassTree inner && isPublic(inner.getModifiers(), inInterface)) {
                own.add(new Member(inner.getSimpleName().toString(), 0, false));
                add(inner, visible);
            }
        }
        if (type.getKind() == Tree.Kind.RECORD) own.addAll(implicitMembers(type));
    }

    /** A record's accessors and its canonical constructor. */
    private static List<Member> implicitMembers(ClassTree record) {
        List<Member> implicit = new ArrayList<>();
        for (Tree member : record.getMembers())
            if (member instanceof VariableTree field
                    && !field.getModifiers().getFlags().contains(Modifier.STATIC))
                implicit.add(new Member(field.getName().toString(), 0, false));
        implicit.add(new Member(Mention.CONSTRUCTOR, implicit.size(), false));
        return implicit;
    }

    private static Member of(MethodTree method) {
        return new Member(
                method.getReturnType() == null
                        ? Mention.CONSTRUCTOR
                        : method.getName().toString(),
                method.getParameters().size(),
                method.getParameters().toString().contains("..."));
    }

    private static boolean isPublic(ModifiersTree modifiers, boolean inInterface) {
        Set<Modifier> flags = modifiers.getFlags();
        return inInterface ? !flags.contains(Modifier.PRIVATE) : flags.contains(Modifier.PUBLIC);
    }
}
