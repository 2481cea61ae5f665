package grapevine.lab.store;

import static grapevine.base.Records.require;

import grapevine.base.Records;
import grapevine.base.files.StoredPaths;
import grapevine.base.stored.Persistent;
import grapevine.base.stored.StoredComponents;
import grapevine.channel.files.ClientOrder;
import grapevine.checkpoint.parts.StoredNeighbors;
import grapevine.data.Dataset;
import grapevine.data.tables.Metadata;
import grapevine.data.tables.Scaling;
import grapevine.graph.Topology;
import grapevine.graph.files.NamedGraph;
import grapevine.lab.code.CellCode;
import grapevine.lab.code.Constants;
import grapevine.lab.code.Fields;
import grapevine.lab.code.Text;
import grapevine.lab.formats.StoredGraphs;
import grapevine.lab.formats.StoredNames;
import grapevine.lab.migration.Migrations;
import grapevine.lab.setup.DataFiles;
import grapevine.lab.setup.Setup;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.ObjectStreamClass;
import java.io.ObjectStreamField;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/**
 * Values on their way to another machine, written by Java's serialization: records by their components, and along with
 * them the classes and variables of a notebook that they use. So a parcel contains code: unpack only your own.
 */
public final class Parcel {
    /** Named after the version that introduced it. It is among the bytes that name an answer, so later ones keep it. */
    private static final String FORMAT = "0.1.0";

    private static final int MOST_LISTED = 10_000; // clients of a server's graph whose neighbours are plain lists

    private final CellCode code = new CellCode();
    private final String needs;
    private final BiConsumer<Object, Map<String, Object>> change;
    private boolean counted;

    /** @param change may change the parts that are written for a record or a path */
    Parcel(String needs, BiConsumer<Object, Map<String, Object>> change) {
        this.needs = needs;
        this.change = change;
    }

    /** A record, path or {@code Optional}, which Java does not serialize by itself. */
    @Persistent(value = "job files", name = "grapevine.Parcel$Made")
    private record Made(Class<?> type, Map<String, Object> parts) implements Serializable {
        private static final long serialVersionUID = 1;

        static Made of(Object value, String needs, BiConsumer<Object, Map<String, Object>> change) {
            if (value instanceof Record made) return new Made(made.getClass(), stored(made, change));
            if (value instanceof Path path) {
                Map<String, Object> parts = new HashMap<>(Map.of("", StoredPaths.text(path.toAbsolutePath())));
                change.accept(path, parts);
                return new Made(Path.class, Map.of("", parts.get("")));
            }
            if (value instanceof Optional<?> some)
                return new Made(Optional.class, some.isEmpty() ? Map.of() : Map.of("", some.get()));
            String kind = Text.isLambda(value) ? "a lambda" : "a " + Text.name(value.getClass());
            Class<?>[] types = value.getClass().getInterfaces();
            String type = types.length == 0 ? "..." : types[0].getSimpleName();
            throw new IllegalArgumentException(needs + " experiments of records, which can be sent, got " + kind
                    + "; write it as record Name(...) implements " + type);
        }

        /** Leaves out the names in a graph, and metadata on which no measurement depends. */
        private static Map<String, Object> stored(Record made, BiConsumer<Object, Map<String, Object>> change) {
            Map<String, Object> parts = Records.components(made instanceof Setup setup ? setup.matched() : made);

            if (made instanceof Dataset data
                    && data.clients().isEmpty()
                    && data.metadata().cuts().isEmpty()
                    && data.metadata().labelSpace() == null
                    && data.metadata().targetScale().equals(Scaling.NONE)) parts.put("metadata", null);
            if (made instanceof Topology graph
                    && !graph.names().stream()
                            .map(NamedGraph::name)
                            .collect(Collectors.toSet())
                            .equals(Set.copyOf(ClientOrder.numbers(graph.clients()))))
                parts.put("names", List.of()); // numbers in another order stay, since no names would mean 0, 1, 2, ...
            if (made instanceof Topology graph
                    && graph.participants() > 0
                    && graph.clients() <= MOST_LISTED
                    && !StoredGraphs.isCounted(graph))
                parts.put(StoredNeighbors.NAME, StoredNeighbors.plainLists(graph.neighbors()));
            change.accept(made, parts);
            return StoredComponents.withoutDefaults(made.getClass(), parts);
        }

        Object readResolve() {
            if (type == Path.class) return Path.of((String) parts.get(""));
            if (type == Optional.class) return Optional.ofNullable(parts.get(""));
            Optional<Object> replacement = Migrations.upgrade(type, parts);
            if (replacement.isPresent()) return replacement.get();
            StoredComponents.unknown(type, parts.keySet()).ifPresent(name -> {
                throw new IllegalArgumentException("a job needs settings that this version knows, got "
                        + Text.name(type) + "." + name + "; update Grapevine on this machine");
            });
            Map<String, Object> all = StoredComponents.withDefaults(type, parts);
            if (type == Dataset.class) all.putIfAbsent("metadata", Metadata.NONE);
            return Records.rebuild(type.asSubclass(Record.class), all);
        }
    }

    public static byte[] pack(Object... values) {
        return packFor("on(cluster) needs", values);
    }

    /** The same for another caller, whose errors begin with {@code needs}. */
    public static byte[] packFor(String needs, Object... values) {
        return new Parcel(needs, (value, parts) -> {}).packed(values);
    }

    byte[] packed(Object[] values) {
        byte[] packed = written(values);
        List<byte[]> variables = new ArrayList<>();
        while (variables.size() < code.variables.size()) // their values may bring further ones
        variables.add(written(code.variables.get(variables.size())));
        return written(FORMAT, code.classes, variables, packed);
    }

    /** The state of the constants in the code that was packed; empty if there are none. */
    byte[] constants() {
        List<Object> all = new ArrayList<>();
        for (Field constant : List.copyOf(code.constants))
            if (!constant.isSynthetic())
                all.addAll(Arrays.asList(
                        constant.getDeclaringClass(), constant.getName(), Constants.state(constant, this::canBeSent)));
        return all.isEmpty() ? new byte[0] : written(all.toArray());
    }

    /** Whether what was packed has a graph whose neighbours {@linkplain StoredNeighbors need no lists}. */
    boolean hasCountedNeighbors() {
        return counted;
    }

    /** Paths would arrive absolute, and so look changed. */
    private boolean canBeSent(Object value) {
        try {
            written(new Object[] {value});
            return !DataFiles.namesFiles(value);
        } catch (IllegalArgumentException | UncheckedIOException refused) {
            return false;
        }
    }

    private byte[] written(Field variable) {
        try {
            return written(variable.getDeclaringClass(), variable.getName(), Fields.read(variable, null));
        } catch (IllegalArgumentException refused) {
            throw new IllegalArgumentException(
                    needs + " variables that can be sent, got " + variable.getName() + ", a "
                            + variable.getType().getSimpleName()
                            + ", which code of the experiment reads; copy what it needs into another variable",
                    refused);
        }
    }

    private byte[] written(Object... values) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new Out(bytes)) {
            out.writeObject(values);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /** What was packed; throws if it has another format. */
    public static Object[] unpack(byte[] parcel) {
        return unpack(parcel, new byte[0]);
    }

    @SuppressWarnings("unchecked")
    static Object[] unpack(byte[] parcel, byte[] constants) {
        ClassLoader toolkit = Parcel.class.getClassLoader();
        Object[] parts = read(toolkit, parcel);
        require(
                parts[0].equals(FORMAT),
                "a job needs the format " + FORMAT + ", got " + parts[0] + "; update Grapevine on this machine");
        ClassLoader loader = new Typed((Map<String, byte[]>) parts[1], toolkit);
        for (byte[] variable : (List<byte[]>) parts[2]) set(read(loader, variable));
        Object[] states = constants.length == 0 ? new Object[0] : read(loader, constants);
        for (int k = 0; k < states.length; k += 3) Constants.restore(field(states[k], states[k + 1]), states[k + 2]);
        return read(loader, (byte[]) parts[3]);
    }

    private static void set(Object... variable) {
        Fields.write(field(variable[0], variable[1]), null, variable[2]);
    }

    private static Field field(Object type, Object name) {
        try {
            return ((Class<?>) type).getDeclaredField((String) name);
        } catch (NoSuchFieldException e) {
            throw new IllegalStateException("Bug: cannot set " + name, e);
        }
    }

    private static Object[] read(ClassLoader loader, byte[] bytes) {
        try (ObjectInputStream in = new In(bytes, loader)) {
            return (Object[]) in.readObject();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException("a job needs the jars of the notebook, got none with " + e.getMessage(), e);
        }
    }

    private final class Out extends ObjectOutputStream {
        Out(ByteArrayOutputStream bytes) throws IOException {
            super(bytes);
            enableReplaceObject(true);
        }

        /** Equal numbers become one object, or several: always the same, so that equal values give equal bytes. */
        @Override
        protected Object replaceObject(Object value) {
            if (value instanceof Integer number) return Integer.valueOf(number);
            if (value instanceof Long number) return Long.valueOf(number);
            if (value instanceof Boolean is) return Boolean.valueOf(is);
            if (value instanceof Topology graph) counted |= StoredGraphs.isCounted(graph);
            return value instanceof Serializable ? value : Made.of(value, needs, change);
        }

        /** Java's own descriptor of a record or enum, but with its stored name: the bytes of a job name its answer. */
        @Override
        protected void writeClassDescriptor(ObjectStreamClass descriptor) throws IOException {
            Class<?> type = descriptor.forClass();
            String name = StoredNames.of(type);
            if (name.equals(type.getName())) {
                super.writeClassDescriptor(descriptor);
                return;
            }
            writeUTF(name);
            writeLong(descriptor.getSerialVersionUID());
            writeByte(
                    (Serializable.class.isAssignableFrom(type) ? SC_SERIALIZABLE : 0) | (type.isEnum() ? SC_ENUM : 0));
            writeShort(descriptor.getFields().length);
            for (ObjectStreamField field : descriptor.getFields()) {
                writeByte(field.getTypeCode());
                writeUTF(field.getName());
                if (!field.isPrimitive()) writeObject(field.getTypeString());
            }
        }

        @Override
        protected void annotateClass(Class<?> type) {
            code.add(type);
        }
    }

    private static final class In extends ObjectInputStream {
        private final ClassLoader loader;

        In(byte[] bytes, ClassLoader loader) throws IOException {
            super(new ByteArrayInputStream(bytes));
            this.loader = loader;
        }

        @Override
        protected Class<?> resolveClass(ObjectStreamClass type) throws IOException, ClassNotFoundException {
            try {
                return StoredNames.find(type.getName(), loader);
            } catch (ClassNotFoundException primitive) {
                return super.resolveClass(type);
            }
        }
    }

    /** The classes that were typed into the notebook; asserts count there, too. */
    private static final class Typed extends ClassLoader {
        private final Map<String, byte[]> classes = new HashMap<>();

        Typed(Map<String, byte[]> classes, ClassLoader toolkit) {
            super("cells", toolkit);
            classes.forEach((name, code) -> this.classes.put(name, CellCode.loadable(code)));
            setDefaultAssertionStatus(true);
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            byte[] code = classes.get(name);
            if (code == null) throw new ClassNotFoundException(name);
            return defineClass(name, code, 0, code.length);
        }

        /** Gives the code of the classes, as the kernel does: it decides how a network is computed. */
        @Override
        public InputStream getResourceAsStream(String file) {
            byte[] code = classes.get(file.replaceFirst("\\.class$", "").replace('/', '.'));
            return code == null ? super.getResourceAsStream(file) : new ByteArrayInputStream(code);
        }
    }
}
