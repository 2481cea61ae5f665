package grapevine.kernel.internal.values;

import grapevine.kernel.internal.values.Provenance.Edit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Says when a statement uses a value that was computed with a declaration that has since been edited.
 *
 * <p>A {@linkplain TrackedResults result} is stale after an edit of any variable, method or class that went into it. Any
 * other object is stale only after an edit of code that it may still run in the earlier version. What a statement uses
 * is read from its bytecode, so a local variable is never mistaken for the notebook's.
 */
public final class StaleValues {
    private final Linker linker;
    private final TrackedResults results;
    private final Map<String, Definition> latest = new HashMap<>(); // by key
    private final Map<String, Map<String, Definition>> compiled = new HashMap<>(); // by wrapper and key
    private final Map<String, Provenance> ofVariables = new HashMap<>();
    private final Map<String, Set<Definition>> ofStaticFields = new HashMap<>(); // by wrapper

    /** Tracks objects of the classes with these names as results. */
    public StaleValues(Linker linker, Set<String> resultClasses) {
        this.linker = linker;
        results = new TrackedResults(resultClasses);
    }

    /** Takes note of a method or a class. If it has kept its wrapper, its code is the same, whatever its source says. */
    public void declared(String wrapper, Definition definition) {
        Map<String, Definition> known = compiled.computeIfAbsent(wrapper, any -> new HashMap<>());
        latest.put(definition.key(), known.computeIfAbsent(definition.key(), any -> definition));
        if (linker.snippet(wrapper).hasStaticFields)
            ofStaticFields.computeIfAbsent(wrapper, any -> currentInputs(wrapper));
    }

    /** Whether something that the static fields of a class may have been computed from has changed since. */
    public boolean hasStaleStaticFields(String wrapper) {
        Set<Definition> then = ofStaticFields.get(wrapper);
        return then != null && !then.equals(currentInputs(wrapper));
    }

    private Set<Definition> currentInputs(String wrapper) {
        return new Usage(wrapper, null).withDeferred().provenance.inputs();
    }

    /**
     * Reports the stale values that a statement is about to use.
     *
     * @return the statement, which is to be told when it has ended
     */
    public Statement begin(String wrapper, String source, Consumer<String> notes) {
        Set<Variable> used = new Usage(wrapper, null).read;
        for (MemberReference member : linker.snippet(wrapper).deferredUses)
            if (!member.isMethod()) linker.variables().named(member.name()).ifPresent(used::add);
        Map<Set<String>, List<String>> byCause = new LinkedHashMap<>();
        for (Variable variable : used) {
            Set<String> causes = unreportedCauses(variable);
            if (!causes.isEmpty())
                byCause.computeIfAbsent(causes, any -> new ArrayList<>()).add(variable.name());
        }
        byCause.forEach((causes, names) -> notes.accept(listed(names) + (names.size() == 1 ? " was" : " were")
                + " computed with the earlier " + listed(causes)));
        return new Statement(wrapper, source);
    }

    /** Names as in a sentence: {@code `a`, `b` and `c`}. */
    public static String listed(Collection<String> names) {
        return ("`" + String.join("`, `", names) + "`").replaceFirst(", (?=[^,]*$)", " and ");
    }

    private Set<String> unreportedCauses(Variable variable) {
        Set<String> causes = new TreeSet<>();
        Object value = linker.variables().value(variable.name());
        if (value == null || Definition.isPlain(value)) return causes;
        for (Provenance result : results.known(variable)) report(result, result.inputs().stream(), causes);
        Provenance own = ofVariables.get(variable.name());
        if (own != null)
            report(own, Stream.concat(own.inputs().stream().filter(Definition::isType), called(own)), causes);
        return causes;
    }

    /** The methods that a value's code calls. Such a one is an earlier version only if its signature has changed. */
    private Stream<Definition> called(Provenance value) {
        return value.code().stream()
                .flatMap(wrapper -> linker.snippet(wrapper).deferredUses.stream())
                .filter(MemberReference::isMethod)
                .flatMap(call -> definitions(linker.target(call).wrapper()).stream());
    }

    private void report(Provenance value, Stream<Definition> inputs, Set<String> causes) {
        inputs.forEach(then -> {
            Definition now = latest.get(then.key());
            if (then.differsFrom(now) && value.reported().add(new Edit(then.name(), then.code(), now.code())))
                causes.add(then.name());
        });
    }

    private Collection<Definition> definitions(String wrapper) {
        return compiled.getOrDefault(wrapper, Map.of()).values();
    }

    /** A statement that runs. */
    public final class Statement {
        private final String wrapper;
        private final String source;
        private final Usage direct;
        private final Usage whole;
        private final Map<String, Integer> before = new HashMap<>(); // hashes, since values must be free to go

        private Statement(String wrapper, String source) {
            this.wrapper = wrapper;
            this.source = source;
            direct = new Usage(wrapper, null);
            whole = new Usage(wrapper, null).withDeferred();
            for (String name : whole.assigned) before.put(name, hash(name));
        }

        /** Notes where the values come from that it has left in variables, also if it did not complete. */
        public void end(boolean completed) {
            Set<Variable> touched = new LinkedHashSet<>(whole.read);
            for (String name : whole.assigned) linker.variables().named(name).ifPresent(touched::add);
            touched.forEach(this::trackResults);
            before.forEach((name, hash) -> {
                if (hash != hash(name)) assigned(name);
            });
            if (!completed) return;
            for (MemberReference declared : linker.snippet(wrapper).signatures.keySet()) {
                String name = declared.name();
                assigned(name);
                latest.put(
                        name,
                        Definition.ofVariable(name, source, linker.variables().value(name)));
            }
        }

        /** A result that is added to a list does not come from those that were in it. */
        private void trackResults(Variable variable) {
            List<Object> made = results.unknown(variable);
            if (made.isEmpty()) return;
            Usage usage = results.isResult(variable.value()) ? whole : new Usage(wrapper, variable).withDeferred();
            results.add(made, usage.provenance.forVariable(variable.name()));
        }

        /** A result carries its own provenance, and a number holds no code. */
        private void assigned(String name) {
            Object value = linker.variables().value(name);
            if (results.isResult(value)) ofVariables.remove(name);
            else if (Definition.isPlain(value))
                ofVariables.put(name, whole.provenance.withoutCode().forVariable(name));
            else ofVariables.put(name, direct.provenance.forVariable(name));
        }

        private int hash(String name) {
            Object value = linker.variables().value(name);
            return Definition.isPlain(value) ? value.hashCode() : System.identityHashCode(value);
        }
    }

    /** Collects what a snippet uses, also through the methods that it calls. */
    private final class Usage {
        final Provenance provenance = new Provenance();
        final Set<Variable> read = new LinkedHashSet<>();
        final Set<String> assigned = new LinkedHashSet<>();
        private final Set<String> visited = new HashSet<>();
        private final Variable ignored;

        Usage(String wrapper, Variable ignored) {
            this.ignored = ignored;
            run(wrapper);
        }

        /** Adds what the lambdas and classes use that the snippet can reach. */
        Usage withDeferred() {
            Set<String> done = new HashSet<>();
            while (done.size() < provenance.code().size())
                for (String wrapper : List.copyOf(provenance.code()))
                    if (done.add(wrapper)) {
                        assigned.addAll(linker.snippet(wrapper).assigned);
                        linker.snippet(wrapper).deferredUses.forEach(this::use);
                    }
            return this;
        }

        private void run(String wrapper) {
            if (!mention(wrapper)) return;
            assigned.addAll(linker.snippet(wrapper).assigned);
            linker.snippet(wrapper).uses.forEach(this::use);
        }

        private boolean mention(String wrapper) {
            if (!visited.add(wrapper)) return false;
            CompiledSnippet snippet = linker.snippet(wrapper);
            provenance.inputs().addAll(definitions(wrapper));
            if (!snippet.deferredUses.isEmpty()) provenance.code().add(wrapper);
            snippet.types.forEach(this::mention);
            return true;
        }

        private void use(MemberReference member) {
            if (member.isMethod()) run(linker.target(member).wrapper());
            else linker.variables().named(member.name()).ifPresent(this::use);
        }

        private void use(Variable variable) {
            if (Objects.equals(variable, ignored) || !read.add(variable)) return;
            if (latest.containsKey(variable.name())) provenance.inputs().add(latest.get(variable.name()));
            if (ofVariables.containsKey(variable.name())) provenance.addAll(ofVariables.get(variable.name()));
            results.known(variable).forEach(provenance::addAll);
        }
    }
}
