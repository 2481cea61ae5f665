package grapevine.lab.code;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.Remapper;

/**
 * What code from cells needs of Java. The instructions of class files have not changed since Java 25, and new syntax
 * either becomes old instructions or calls new classes. So the code runs on every version that has all the classes and
 * members to which it refers, once its class files name that version.
 *
 * @param uses phrases such as "Mine.round uses List.getFirst", each with the first version that allows it
 */
public record JavaNeeds(Map<String, Integer> uses) {
    /** The version for which the toolkit is compiled. */
    public static final int OLDEST = 25;

    private static final int MOST_NAMED = 5;

    /** A reference in the code of a user to a class, or to one of its members. */
    private record Use(String user, String owner, String name, String descriptor) {
        boolean worksOn(JavaApi api) {
            return api.has(owner) && (name.isEmpty() || api.has(owner, name + descriptor));
        }

        String text(JavaApi oldest) {
            String type = owner.substring(owner.lastIndexOf('/') + 1).replace('$', '.');
            if (!oldest.has(owner))
                return user + " uses " + type + (JavaApi.isOfJdk(owner) ? "" : ", as it was compiled");
            return user + " uses "
                    + (name.equals("<init>") ? "a constructor of " + type : plain(owner, type) + "." + name);
        }

        private static String plain(String owner, String type) {
            return owner.startsWith("REPL/") ? typedName(owner) : type;
        }
    }

    /** What the oldest Java that Grapevine supports lacks for the classes of cells, and for the other types of a job. */
    public static JavaNeeds of(Map<String, byte[]> cells, Collection<Class<?>> types) {
        return of(cells, types, OLDEST);
    }

    @SuppressWarnings("ReferenceEquality")
    static JavaNeeds of(Map<String, byte[]> cells, Collection<Class<?>> types, int oldest) {
        if (JavaApi.RUNNING <= oldest) return new JavaNeeds(Map.of());
        ClassLoader toolkit = JavaNeeds.class.getClassLoader(), loader = toolkit;
        Set<Use> uses = usesIn(cells);
        for (Class<?> type : types) {
            if (type.getClassLoader() == null || type.isArray()) continue;
            if (type.getClassLoader() != toolkit) loader = type.getClassLoader();
            if (!isOfToolkit(type)) uses.add(new Use("the experiment", Type.getInternalName(type), "", ""));
        }
        return find(cells, uses, loader, oldest, JavaApi.RUNNING);
    }

    private static boolean isOfToolkit(Class<?> type) {
        return type.getProtectionDomain().equals(JavaNeeds.class.getProtectionDomain());
    }

    /** The classes of cells as the running Java loads them; throws if it lacks something that they use. */
    public static Map<String, byte[]> loadable(Map<String, byte[]> cells, ClassLoader jars) {
        int compiled =
                cells.values().stream().mapToInt(JavaApi::compiledFor).max().orElse(0);
        if (compiled <= JavaApi.RUNNING) return cells;
        find(cells, usesIn(cells), jars, JavaApi.RUNNING, compiled).requireHere("your code");
        Map<String, byte[]> lowered = new HashMap<>();
        cells.forEach((name, code) -> lowered.put(name, lowered(code)));
        return lowered;
    }

    /** @param newest the version on which all works; it is also taken for those between that are not known here */
    private static JavaNeeds find(Map<String, byte[]> cells, Set<Use> uses, ClassLoader jars, int oldest, int newest) {
        List<JavaApi> apis = IntStream.range(oldest, Math.min(newest, JavaApi.RUNNING + 1))
                .mapToObj(version -> new JavaApi(version, cells, jars))
                .toList();
        Map<String, Integer> needs = new TreeMap<>();
        if (uses.isEmpty() || !apis.get(0).isKnown()) return new JavaNeeds(needs); // then only the receiver checks
        for (Use use : uses) {
            int first = IntStream.range(0, apis.size())
                    .filter(k -> use.worksOn(apis.get(k)))
                    .findFirst()
                    .orElse(newest - oldest);
            if (first > 0) needs.merge(use.text(apis.get(0)), oldest + first, Math::max);
        }
        cells.forEach((name, code) -> {
            if (code[4] != 0) needs.put(typedName(name) + " uses preview features", newest); // by its minor version
        });
        return new JavaNeeds(needs);
    }

    /** All that some jobs need. */
    public static JavaNeeds all(List<JavaNeeds> some) {
        Map<String, Integer> uses = new TreeMap<>();
        some.forEach(one -> one.uses.forEach((use, version) -> uses.merge(use, version, Math::max)));
        return new JavaNeeds(uses);
    }

    /** A sentence for somebody who will choose the machines; empty if any Java will do. */
    public String note() {
        return uses.isEmpty() ? "" : "The jobs need " + java() + ", since " + reasons(0) + ".\n";
    }

    /** Throws if the running Java is too old. */
    public void requireHere(String call) {
        require(call, "this machine", JavaApi.RUNNING);
    }

    /** Throws if the version that some machines have is too old. */
    public void require(String call, String machines, int version) {
        if (uses.values().stream().anyMatch(needed -> needed > version))
            throw new IllegalArgumentException(
                    call + " needs " + java() + " on " + machines + ", got " + version + ", since " + reasons(version)
                            + "; install it there and set JAVA_HOME, or rewrite this code for Java " + version);
    }

    private String java() {
        return "Java " + Collections.max(uses.values()) + " or later";
    }

    private String reasons(int version) {
        List<String> all = uses.entrySet().stream()
                .filter(use -> use.getValue() > version)
                .sorted(Map.Entry.comparingByValue(Collections.reverseOrder()))
                .map(Map.Entry::getKey)
                .toList();
        return String.join(" and ", all.subList(0, Math.min(all.size(), MOST_NAMED)))
                + (all.size() > MOST_NAMED ? ", among others" : "");
    }

    private static Set<Use> usesIn(Map<String, byte[]> cells) {
        Set<Use> uses = new LinkedHashSet<>();
        cells.forEach((name, code) ->
                new ClassReader(code).accept(new UseFinder(name, uses).visitor(), ClassReader.SKIP_DEBUG));
        uses.removeIf(use -> use.owner.startsWith("["));
        return uses;
    }

    /** Without JShell's wrapper and the numbers of anonymous classes; empty for the wrapper itself. */
    private static String typedName(String type) {
        return type.replaceFirst("^REPL[./]\\$JShell\\$\\d+[A-Z]*", "")
                .replaceAll("\\$+JShell\\$anonymous\\$|\\$\\d+", "")
                .replace('$', '.')
                .replaceFirst("^\\.", "");
    }

    private static final class UseFinder extends Remapper {
        private final String type;
        private final Set<Use> uses;
        private String method = "";

        UseFinder(String type, Set<Use> uses) {
            super(Opcodes.ASM9);
            this.type = typedName(type);
            this.uses = uses;
        }

        /** Leaves out what only says where classes were written, which Java does not load. */
        ClassVisitor visitor() {
            return new ClassVisitor(Opcodes.ASM9, new ClassRemapper(new ClassWriter(0), this)) {
                @Override
                public MethodVisitor visitMethod(
                        int access, String name, String type, String generic, String[] thrown) {
                    method = name.replaceFirst("^lambda\\$(.*)\\$\\d+$", "$1").replaceFirst("^(<.*|new|static)$", "");
                    return super.visitMethod(access, name, type, generic, thrown);
                }

                @Override
                public void visitInnerClass(String name, String outer, String inner, int access) {}

                @Override
                public void visitOuterClass(String owner, String name, String descriptor) {}
            };
        }

        private String add(String owner, String name, String descriptor) {
            String user = type.isEmpty() || method.isEmpty() ? type + method : type + "." + method;
            uses.add(new Use(user.isEmpty() ? "a cell" : user, owner, name, descriptor));
            return name;
        }

        @Override
        public String map(String name) {
            add(name, "", "");
            return name;
        }

        @Override
        public String mapMethodName(String owner, String name, String descriptor) {
            return add(owner, name, descriptor);
        }

        @Override
        public String mapFieldName(String owner, String name, String descriptor) {
            return add(owner, name, descriptor);
        }
    }

    private static byte[] lowered(byte[] code) {
        byte[] lowered = code.clone();
        lowered[7] = (byte) (JavaApi.RUNNING + JavaApi.MAJOR_OFFSET);
        return lowered;
    }
}
