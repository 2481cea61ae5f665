package grapevine.kernel.internal.values;

import grapevine.kernel.internal.values.Provenance.Cell;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Records which versions of the notebook's declarations each value was computed from. What a statement uses is read from
 * its bytecode, so a local variable is never mistaken for the notebook's.
 */
public final class ProvenanceTracker {
    private final Linker linker;
    private final TrackedResults results;
    private final Map<String, Definition> latest = new HashMap<>(); // by key
    private final Map<String, Map<String, Definition>> compiled = new HashMap<>(); // by wrapper and key
    private final Map<String, Provenance> ofVariables = new HashMap<>();
    private final Map<String, StaticFields> ofClasses = new HashMap<>(); // by wrapper
    private Cell cell = new Cell(0, "");

    /** What a static initialiser used, with hashes of the variables' values. */
    private record StaticFields(Provenance provenance, Map<String, Integer> values) {}

    /** Tracks objects of the classes with these names as results. */
    public ProvenanceTracker(Linker linker, Set<String> resultClasses) {
        this.linker = linker;
        results = new TrackedResults(resultClasses);
    }

    /** Takes note of a method or a class. If it has kept its wrapper, its code is the same, whatever its source says. */
    public void declared(String wrapper, Definition definition) {
        Map<String, Definition> known = compiled.computeIfAbsent(wrapper, any -> new HashMap<>());
        latest.put(definition.key(), known.computeIfAbsent(definition.key(), any -> definition));
    }

    /** Whether something that the static fields of a class were computed from has since been edited or assigned to. */
    public boolean hasStaleStaticFields(String wrapper) {
        StaticFields then = ofClasses.get(wrapper);
        if (then == null) return false;
        StaticFields now = staticFields(wrapper);
        return !then.values().equals(now.values())
                || !then.provenance().inputs().equals(now.provenance().inputs());
    }

    /** Takes note of the classes that Java has initialised meanwhile, which it does at their first use. */
    public void noteInitialisedClasses() {
        for (String wrapper : linker.takeInitialised()) ofClasses.putIfAbsent(wrapper, staticFields(wrapper));
    }

    /** A statement that is about to run; it is to be told when it has ended. */
    public Statement begin(String wrapper, String source) {
        return new Statement(wrapper, source);
    }

    void beginCell(String label) {
        cell = new Cell(cell.number() + 1, label);
    }

    /** The cell that runs. */
    Cell cell() {
        return cell;
    }

    Definition latest(Definition version) {
        return latest.get(version.key());
    }

    Collection<Definition> definitions(String wrapper) {
        return compiled.getOrDefault(wrapper, Map.of()).values();
    }

    List<Provenance> ofResultsIn(Variable variable) {
        return results.known(variable);
    }

    /** That of a variable's value, unless this is a result. */
    Optional<Provenance> of(Variable variable) {
        return Optional.ofNullable(ofVariables.get(variable.name()));
    }

    Optional<Provenance> ofStaticFields(String wrapper) {
        return Optional.ofNullable(ofClasses.get(wrapper)).map(StaticFields::provenance);
    }

    private StaticFields staticFields(String wrapper) {
        Usage usage = new Usage(null);
        linker.snippet(wrapper).initialiserUses(linker::snippet).forEach(usage::use);
        return new StaticFields(
                new Provenance(usage.inputs, Set.of(), cell, false),
                usage.read.stream().map(Variable::name).collect(Collectors.toMap(name -> name, this::hash)));
    }

    /** Stands for a variable's value, which must be free to go. */
    private int hash(String name) {
        Object value = linker.variables().value(name);
        return Definition.isPlain(value) ? value.hashCode() : System.identityHashCode(value);
    }

    /** A statement that runs. */
    public final class Statement {
        private final String wrapper;
        private final String source;
        private final Usage direct;
        private final Usage whole;
        private final Map<String, Integer> before = new HashMap<>();
        private final Map<Variable, List<Object>> numbersBefore = new HashMap<>(); // if it reads a result

        private Statement(String wrapper, String source) {
            this.wrapper = wrapper;
            this.source = source;
            direct = new Usage(null).run(wrapper);
            whole = new Usage(null).run(wrapper).withDeferred();
            for (String name : whole.assigned) before.put(name, hash(name));
            if (whole.readsResult)
                for (Variable variable : whole.read)
                    numbersBefore.put(variable, ObjectSearch.plainContents(variable.value()));
        }

        /** The variables that it reads, itself or in the methods that it calls. */
        Set<Variable> variables() {
            Set<Variable> used = new LinkedHashSet<>(direct.read);
            for (MemberReference member : linker.snippet(wrapper).deferredUses)
                if (!member.isMethod()) linker.variables().named(member.name()).ifPresent(used::add);
            return used;
        }

        /** The wrappers of the lambdas and classes that it may run. */
        Set<String> code() {
            return whole.code;
        }

        /** Notes where the values come from that it has left in variables, also if it did not complete. */
        public void end(boolean completed) {
            noteInitialisedClasses();
            Set<Variable> touched = new LinkedHashSet<>(whole.read);
            for (String name : whole.assigned) linker.variables().named(name).ifPresent(touched::add);
            touched.forEach(this::trackResults);
            numbersBefore.forEach(this::trackNumbers);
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

        /** Scores may be collected in a list, a map or an array. The earlier ones count only if all of them are still there. */
        private void trackNumbers(Variable variable, List<Object> earlier) {
            List<Object> now = ObjectSearch.plainContents(variable.value());
            if (now.equals(earlier) || !results.known(variable).isEmpty()) return;
            Usage usage = !earlier.isEmpty() && now.containsAll(earlier)
                    ? whole
                    : new Usage(variable).run(wrapper).withDeferred();
            ofVariables.put(variable.name(), provenance(variable.name(), usage.inputs, direct.code, usage.readsResult));
        }

        /** A result that is added to a list does not come from those that were in it. */
        private void trackResults(Variable variable) {
            List<Object> made = results.unknown(variable);
            if (made.isEmpty()) return;
            Usage usage = new Usage(variable).run(wrapper);
            if (results.isResult(variable.value())) usage.add(new Provenance(whole.inputs, whole.code, cell, false));
            ObjectSearch.classesOfCellsIn(made).forEach(usage::mention);
            usage.withDeferred();
            results.add(made, provenance(variable.name(), usage.inputs, usage.code, false));
        }

        /** A result carries its own provenance, and a number holds no code. */
        private void assigned(String name) {
            Object value = linker.variables().value(name);
            if (results.isResult(value)) ofVariables.remove(name);
            else if (Definition.isPlain(value))
                ofVariables.put(name, provenance(name, whole.inputs, Set.of(), whole.readsResult));
            else
                ofVariables.put(
                        name,
                        provenance(
                                name,
                                direct.readsResult ? whole.inputs : direct.inputs,
                                direct.code,
                                direct.readsResult));
        }

        /** A variable's own earlier versions do not make it stale. */
        private Provenance provenance(String name, Set<Definition> inputs, Set<String> code, boolean fromResult) {
            return new Provenance(
                    inputs.stream().filter(input -> !input.key().equals(name)).collect(Collectors.toSet()),
                    code,
                    cell,
                    fromResult);
        }
    }

    /** Collects what code uses, also through the methods that it calls. */
    private final class Usage {
        final Set<Definition> inputs = new HashSet<>();
        final Set<String> code = new LinkedHashSet<>();
        final Set<Variable> read = new LinkedHashSet<>();
        final Set<String> assigned = new LinkedHashSet<>();
        boolean readsResult;
        private final Set<String> visited = new HashSet<>();
        private final Variable ignored;

        Usage(Variable ignored) {
            this.ignored = ignored;
        }

        /** Adds what the lambdas and classes use that the code can reach. */
        Usage withDeferred() {
            Set<String> done = new HashSet<>();
            while (done.size() < code.size())
                for (String wrapper : List.copyOf(code))
                    if (done.add(wrapper)) {
                        assigned.addAll(linker.snippet(wrapper).assigned);
                        linker.snippet(wrapper).deferredUses.forEach(this::use);
                        ofStaticFields(wrapper).ifPresent(this::add);
                    }
            return this;
        }

        Usage run(String wrapper) {
            if (!mention(wrapper)) return this;
            assigned.addAll(linker.snippet(wrapper).assigned);
            linker.snippet(wrapper).uses.forEach(this::use);
            readsResult |= linker.snippet(wrapper).called.stream().anyMatch(results::isResultClass);
            return this;
        }

        boolean mention(String wrapper) {
            if (!visited.add(wrapper)) return false;
            CompiledSnippet snippet = linker.snippet(wrapper);
            inputs.addAll(definitions(wrapper));
            if (!snippet.deferredUses.isEmpty() || snippet.hasStaticFields) code.add(wrapper);
            snippet.types.forEach(this::mention);
            return true;
        }

        void add(Provenance value) {
            inputs.addAll(value.inputs());
            code.addAll(value.code());
            readsResult |= value.fromResult();
        }

        void use(MemberReference member) {
            if (member.isMethod()) run(linker.target(member).wrapper());
            else linker.variables().named(member.name()).ifPresent(this::use);
        }

        private void use(Variable variable) {
            if (Objects.equals(variable, ignored) || !read.add(variable)) return;
            if (latest.containsKey(variable.name())) inputs.add(latest.get(variable.name()));
            of(variable).ifPresent(this::add);
            ofResultsIn(variable).forEach(this::add);
        }
    }
}
