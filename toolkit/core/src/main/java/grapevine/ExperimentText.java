package grapevine;

import grapevine.base.Records;
import grapevine.data.Source;
import grapevine.graph.Topology;
import grapevine.lab.code.Text;
import grapevine.lab.setup.Choice;
import grapevine.lab.setup.FromData;
import grapevine.lab.setup.Setup;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Writes an experiment as calls of the methods of {@link Experiment}, with shortcuts where possible. */
final class ExperimentText {
    /** The methods that change an experiment. */
    private static final List<Method> CHOICES = Arrays.stream(Experiment.class.getMethods())
            .filter(m -> m.getReturnType() == Experiment.class && !Modifier.isStatic(m.getModifiers()))
            .sorted(Text.SHORTEST)
            .toList();

    private static final Set<String> DATA_CALLS =
            Records.components(new FromData()).keySet();

    private ExperimentText() {}

    static String of(Setup setup) {
        return "Experiment"
                + Choice.all(setup).stream().map(choice -> call(choice, setup)).collect(Collectors.joining());
    }

    /** The shortest call that sets the value. */
    static String call(Choice choice, Setup whole) {
        String axis = choice.axis();
        Object value = choice.value(), usual = choice.usual();
        if (value instanceof Topology graph) return graph(graph);
        if (usual instanceof List<?>) return "." + axis + "(" + Text.of(value) + ")";
        Setup bare = axis.equals("task") ? whole.with("data", new FromData().data()) : whole.with(axis, usual);
        for (Method shortcut : CHOICES) {
            Object[] arguments = arguments(shortcut, axis, value);
            boolean chooses = !value.equals(usual) || named(shortcut, axis, value);
            if (chooses && arguments != null && makes(whole, bare, shortcut, arguments))
                return "." + shortcut.getName() + "(" + Text.joined(shortcut, arguments) + ")";
        }
        String change = choice.takesChanges() ? Text.changes((Record) usual, (Record) value) : null;
        return "." + axis + (change != null ? choice.lambda() + change : "(" + Text.of(value)) + ")";
    }

    /** Such as {@code .ring(8)}, or {@code .on(...)} if {@link Experiment} has no such method. */
    private static String graph(Topology graph) {
        String method = graph.name().replaceAll("\\(.*", "");
        boolean named = !graph.name().endsWith(".largestComponent()")
                && Arrays.stream(Experiment.class.getMethods())
                        .anyMatch(m -> Modifier.isStatic(m.getModifiers())
                                && m.getName().equals(method)
                                && !method.equals("on"));
        return named ? "." + graph.name() : ".on(" + Text.of(graph) + ")";
    }

    /** The arguments for a shortcut to this value: none, or the value's components; null if it does not fit. */
    private static Object[] arguments(Method choice, String axis, Object value) {
        if (DATA_CALLS.contains(choice.getName()) && !choice.getName().equals(axis))
            return null; // on a task, trying it would print a warning
        if (choice.getParameterCount() == 0) return new Object[0];
        if (choice.getParameterTypes()[0] == Source.class) return null; // it would load the source of a derived one
        boolean known = value instanceof Record && named(choice, axis, value);
        return known ? Text.arguments(choice, Records.components((Record) value)) : null;
    }

    private static boolean named(Method choice, String axis, Object value) {
        return choice.getName().equals(axis)
                || choice.getName().equalsIgnoreCase(value.getClass().getSimpleName());
    }

    private static boolean makes(Setup whole, Setup bare, Method choice, Object... arguments) {
        try {
            return ((Experiment) choice.invoke(Experiment.of(bare), arguments))
                    .setup()
                    .equals(whole);
        } catch (ReflectiveOperationException | IllegalArgumentException other) {
            return false;
        }
    }
}
