package grapevine.kernel;

import grapevine.kernel.internal.advice.CallableMethod;
import grapevine.kernel.internal.docs.CompletionFilter;
import grapevine.kernel.internal.docs.Signature;
import grapevine.kernel.internal.docs.StringChoices;
import java.io.File;
import java.lang.reflect.Executable;
import java.lang.reflect.Parameter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.SourceVersion;
import jdk.jshell.SourceCodeAnalysis.Documentation;
import jdk.jshell.SourceCodeAnalysis.Suggestion;
import org.dflib.jjava.jupyter.kernel.display.DisplayData;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Completes and explains code while a cell is typed. Unfinished code must not break it: the answer is then empty. */
final class Assistant {
    private static final Logger LOG = LoggerFactory.getLogger("grapevine.kernel");

    /** How long the search for signatures may take; later proposals have none. */
    private static final long SIGNATURES_NANOS = 80_000_000;

    /** How long libraries may take to name the choices for a string. */
    private static final Duration CHOICES = Duration.ofSeconds(2);

    private static final Pattern MAGIC_NAME = Pattern.compile("%%?\\w*");
    private static final Pattern TYPE_NAME = Pattern.compile("(?<![\\w.])[A-Z]\\w{2,}$");
    private static final Set<String> WITH_FILES = Set.of("load", "classpath", "jars");

    private final Evaluator evaluator;
    private final Inspector inspector;

    Assistant(Evaluator evaluator) {
        this.evaluator = evaluator;
        inspector = new Inspector(evaluator);
        evaluator.types().prepare();
    }

    /** Proposes code for the cursor, given in code points; proposals of a fitting type come first. */
    Completion complete(String code, int codePoints) {
        int offset = Cursor.offset(code, codePoints);
        try {
            Cursor cursor = Cursor.of(evaluator.pieces(), code, offset);
            if (MAGIC_NAME.matcher(cursor.typed()).matches()) return magics(cursor);
            if (cursor.isMagic()) return files(cursor);
            return CallSite.openString(cursor.typed())
                    .map(prefix -> inString(cursor, prefix))
                    .orElseGet(() -> withReferences(cursor, java(cursor)));
        } catch (RuntimeException | Error e) { // JShell's own errors, for code that is not Java yet
            LOG.warn("no completion is known", e);
            return completion(code, offset, offset, List.of());
        }
    }

    /** The signatures, documentation and source of the name at the cursor; for a variable, its type. */
    Optional<DisplayData> inspect(String code, int codePoints, boolean withSource) {
        try {
            return inspector.inspect(code, codePoints, withSource);
        } catch (RuntimeException | Error e) { // JShell's own errors, for code that is not Java yet
            LOG.warn("no explanation is known", e);
            return Optional.empty();
        }
    }

    /** The indentation of the line after this code. */
    static String indent(String code) {
        long open = code.chars().filter(c -> c == '{').count();
        long closed = code.chars().filter(c -> c == '}').count();
        return "    ".repeat((int) Math.max(0, open - closed));
    }

    private static Completion completion(String code, int from, int to, List<Completion.Proposal> proposals) {
        return new Completion(code.codePointCount(0, from), code.codePointCount(0, to), proposals);
    }

    private static Completion magics(Cursor cursor) {
        List<Completion.Proposal> proposals = Magics.titles().stream()
                .filter(title -> title.startsWith(cursor.typed()))
                .map(title -> new Completion.Proposal(
                        title,
                        "magic",
                        Magics.help(title).orElse("").substring(title.length()).strip()))
                .toList();
        return completion(cursor.code(), cursor.start(), cursor.offset(), proposals);
    }

    private static Completion files(Cursor cursor) {
        String word = cursor.typed().replaceFirst("(?s)^.*\\s", "");
        int start = cursor.offset() - word.length();
        if (!WITH_FILES.contains(cursor.magic().name()) || cursor.magic().whole())
            return completion(cursor.code(), cursor.offset(), cursor.offset(), List.of());
        int slash = Math.max(word.lastIndexOf('/'), word.lastIndexOf(File.separatorChar)) + 1;
        List<Completion.Proposal> proposals = new ArrayList<>();
        for (String path : Environment.files((slash == 0 ? "./" : word.substring(0, slash)) + "*", noPath -> {})) {
            String name = Path.of(path).getFileName().toString();
            boolean folder = Path.of(path).toFile().isDirectory();
            if (name.startsWith(word.substring(slash)) && !name.startsWith("."))
                proposals.add(
                        new Completion.Proposal(word.substring(0, slash) + name + (folder ? "/" : ""), "path", ""));
        }
        return completion(cursor.code(), start, cursor.offset(), proposals);
    }

    /** In a string that is an argument of a call, proposes what libraries name for its parameter; in others, nothing. */
    private Completion inString(Cursor cursor, String prefix) {
        List<Completion.Proposal> proposals = CallSite.around(
                        cursor.typed(), cursor.typed().length())
                .filter(call -> call.arguments().get(call.index()).equals("\"" + prefix))
                .stream()
                .flatMap(call -> choices(call).stream())
                .map(text -> text.replace("\\", "\\\\").replace("\"", "\\\""))
                .filter(text -> text.regionMatches(true, 0, prefix, 0, prefix.length()))
                .map(text -> new Completion.Proposal(text, "value", ""))
                .toList();
        return completion(cursor.code(), cursor.offset() - prefix.length(), cursor.offset(), proposals);
    }

    /** Only a variable is looked at; any other receiver would have to be computed. */
    private List<String> choices(CallSite call) {
        List<Parameter> parameters = evaluator
                .types()
                .filter()
                .overloads(call.head(), call.name())
                .filter(overload -> overload.getParameterCount() > call.index())
                .sorted(Comparator.comparingInt(Executable::getParameterCount))
                .map(overload -> overload.getParameters()[call.index()])
                .filter(parameter -> parameter.getType() == String.class)
                .toList();
        return StringChoices.of(
                evaluator.loader(), evaluator.value(call.receiver()), parameters, TimeLimits.of(CHOICES));
    }

    /** After {@code Type::}, JShell proposes only static methods. Those of a value of the type come first, or alone before any letter. */
    private Completion withReferences(Cursor cursor, Completion statics) {
        String typed = cursor.typed(), prefix = Cursor.name(typed, typed.length());
        String before = typed.substring(0, typed.length() - prefix.length());
        Optional<String> onValue = before.stripTrailing().endsWith("::")
                ? evaluator.types().filter().onValue(before).map(value -> value + prefix)
                : Optional.empty();
        if (onValue.isEmpty()) return statics;
        List<Completion.Proposal> own =
                java(Cursor.of(evaluator.pieces(), onValue.get(), onValue.get().length())).proposals().stream()
                        .filter(proposal -> proposal.text().contains("("))
                        .toList();
        Map<String, Completion.Proposal> names = new LinkedHashMap<>();
        Stream.concat(own.stream(), prefix.isEmpty() && !own.isEmpty() ? Stream.empty() : statics.proposals().stream())
                .forEach(proposal -> names.computeIfAbsent(
                        proposal.text().replaceFirst("\\(.*", ""),
                        name -> new Completion.Proposal(name, proposal.kind(), proposal.signature())));
        return completion(
                cursor.code(), cursor.offset() - prefix.length(), cursor.offset(), List.copyOf(names.values()));
    }

    private Completion java(Cursor cursor) {
        String typed = cursor.typed();
        CompletionFilter filter = evaluator.types().filter();
        ExpectedValues expected = new ExpectedValues(evaluator.types(), filter, typed);
        List<Completion.Proposal> constructors = expected.constructors();
        if (!constructors.isEmpty())
            return completion(
                    cursor.code(),
                    cursor.offset() - Cursor.name(typed, typed.length()).length(),
                    cursor.offset(),
                    constructors);
        int[] anchor = {typed.length()};
        List<Suggestion> found = evaluator.analysis().completionSuggestions(typed, typed.length(), anchor);
        Map<String, Completion.Proposal> ordered = new LinkedHashMap<>();
        String before = typed.substring(0, anchor[0]);
        List<String> texts = Stream.concat(
                        found.stream().filter(Suggestion::matchesType),
                        found.stream().filter(s -> !s.matchesType()))
                .map(Suggestion::continuation)
                .distinct()
                .sorted(Comparator.comparing(text -> before.endsWith(".") && SourceVersion.isKeyword(text))) // .class
                .toList();
        String prefix = Cursor.name(typed, typed.length());
        List<CallableMethod> callable = evaluator.methodsAfter(typed.substring(0, typed.length() - prefix.length()));
        List<String> offered = filter.shown(
                before, typed.substring(anchor[0]), texts, callable.stream().map(CallableMethod::receiver));
        long deadline = System.nanoTime() + TimeLimits.nanos(SIGNATURES_NANOS);
        for (String text : offered) ordered.put(text, proposal(before, text, deadline, filter));
        for (Completion.Proposal missed : missed(callable, prefix, texts)) {
            anchor[0] = typed.length() - prefix.length();
            ordered.put(missed.text(), missed);
        }
        Matcher type = TYPE_NAME.matcher(typed);
        if (type.find() && (ordered.isEmpty() || anchor[0] == type.start())) {
            anchor[0] = type.start();
            for (String name : evaluator.types().beginningWith(type.group()))
                if (filter.offersType(name)) addUnimported(name, ordered);
        }
        Set<String> fitting = found.stream()
                .filter(Suggestion::matchesType)
                .map(Suggestion::continuation)
                .collect(Collectors.toSet());
        List<Completion.Proposal> proposals = expected.first(List.copyOf(ordered.values()), fitting);
        return completion(cursor.code(), cursor.start() + anchor[0], cursor.offset(), proposals);
    }

    /** The methods after a dot that begin with the prefix, and that JShell has not suggested. */
    private static List<Completion.Proposal> missed(
            List<CallableMethod> callable, String prefix, List<String> suggested) {
        Map<String, List<CallableMethod>> byName = callable.stream()
                .filter(method -> method.name().startsWith(prefix))
                .filter(method -> suggested.stream().noneMatch(text -> text.startsWith(method.name() + "(")))
                .collect(Collectors.groupingBy(CallableMethod::name, TreeMap::new, Collectors.toList()));
        return byName.values().stream()
                .map(overloads -> new Completion.Proposal(
                        overloads.get(0).name()
                                + (overloads.stream().anyMatch(CallableMethod::hasParameters) ? "(" : "()"),
                        "function",
                        summary(overloads.stream()
                                .map(CallableMethod::signature)
                                .sorted(Comparator.comparingInt(String::length))
                                .toList())))
                .toList();
    }

    /** Proposes a type by its qualified name, unless its simple name or its constructor is proposed. */
    private static void addUnimported(String name, Map<String, Completion.Proposal> ordered) {
        int dot = name.lastIndexOf('.');
        String simple = name.substring(dot + 1);
        if (ordered.keySet().stream()
                .anyMatch(text -> text.replaceFirst("[(<].*", "").equals(simple))) return;
        ordered.put(name, new Completion.Proposal(name, "class", "not imported"));
    }

    private Completion.Proposal proposal(String before, String text, long deadline, CompletionFilter filter) {
        String kind = kind(before, text);
        String signature =
                kind.equals("function") && System.nanoTime() < deadline ? signature(before + text, filter) : "";
        return new Completion.Proposal(text, kind, signature);
    }

    private String kind(String before, String text) {
        if (text.endsWith("(") || text.endsWith("()")) return "function";
        if (SourceVersion.isKeyword(text.strip())) return "keyword";
        if (text.endsWith(".")) return "module";
        if (text.matches("[A-Z][A-Z0-9_]*") && before.endsWith(".")) return "property";
        if (Character.isUpperCase(text.charAt(0))) return "class";
        return before.endsWith(".") ? "property" : "instance";
    }

    private String signature(String call, CompletionFilter filter) {
        String open = call.endsWith("()") ? call.substring(0, call.length() - 1) : call;
        return summary(evaluator.analysis().documentation(open, open.length(), false).stream()
                .map(Documentation::signature)
                .filter(filter::offersOverload)
                .distinct()
                .toList());
    }

    /** The parameters and type of the first signature, and how many more signatures there are. */
    private static String summary(List<String> signatures) {
        if (signatures.isEmpty()) return "";
        String first = Trace.readable(Signature.withoutComponents(signatures.get(0)));
        int parameters = first.indexOf('(');
        if (parameters < 0) return first;
        int blank = first.lastIndexOf(' ', parameters);
        String returned = first.contains("<") || blank < 0 ? "" : " " + first.substring(0, blank);
        String more = signatures.size() == 1 ? "" : " and " + (signatures.size() - 1) + " more";
        return first.substring(parameters) + returned + more;
    }
}
