package grapevine.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import grapevine.kernel.internal.advice.TrialCompiler;
import grapevine.kernel.internal.jshell.ClassFiles;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import jdk.jshell.DeclarationSnippet;
import jdk.jshell.JShell;
import jdk.jshell.Snippet;
import jdk.jshell.execution.DirectExecutionControl;
import jdk.jshell.spi.ExecutionControl;
import jdk.jshell.spi.ExecutionControlProvider;
import jdk.jshell.spi.ExecutionEnv;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compiles the notebooks, their solutions and the manual's examples against the built toolkit, and runs nothing. */
@Tag("long")
class ShippedCodeTest {
    private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();

    private static final Pattern LOAD = Pattern.compile("(?m)^%load (\\S+)$");

    private static JShell shell; // one for all files, since its imports take longer than most of them
    private static ClassLoader loader;
    private static ClassFiles classFiles;
    private static Warnings warnings;

    static List<Path> files() throws IOException {
        List<Path> files =
                new ArrayList<>(List.of(ROOT.resolve("README.md"), ROOT.resolve("toolkit/kernel/README.md")));
        for (String folder : List.of("docs", "notebooks"))
            try (Stream<Path> all = Files.walk(ROOT.resolve(folder))) {
                all.filter(file -> file.toString().matches("(?!.*ipynb_checkpoints).*\\.(md|ipynb)"))
                        .sorted()
                        .forEach(files::add);
            }
        List<Path> withCode = new ArrayList<>();
        for (Path file : files) if (!cells(file).isEmpty()) withCode.add(file);
        return withCode;
    }

    @BeforeAll
    static void start() throws IOException {
        assumeTrue(Files.exists(ROOT.resolve("build/lib/grapevine.jar")), "it needs the jars that ./lab builds");
        CellClasses classes = new CellClasses();
        loader = classes.loader();
        shell = JShell.builder()
                .executionEngine(new CompileOnly(classes), Map.of())
                .build();
        for (String jars : List.of("build/lib/*.jar", "toolkit/{core,pretrained}/target/lib/*.jar"))
            Environment.files(ROOT + "/" + jars, entry -> {}).stream()
                    .filter(jar -> !jar.endsWith("-sources.jar"))
                    .forEach(shell::addToClasspath);
        warnings = new Warnings(new TrialCompiler(shell, loader, List.of()), loader);
        classFiles = new ClassFiles(shell);
        assertEquals(List.of(), warnings(imports(), List.of()));
    }

    @AfterAll
    static void stop() {
        if (shell != null) shell.close();
    }

    @ParameterizedTest
    @MethodSource("files")
    void shippedCodeGetsNoWarning(Path file) throws IOException, ClassNotFoundException {
        List<String> cells = new ArrayList<>(cells(file));
        cells.add("var control = Experiment.ring(3); control.seed(1); control");
        List<String> found = warnings(
                cells,
                List.of(loader.loadClass("grapevine.charts.Chart"), loader.loadClass("grapevine.charts.Pictures")));
        List<Snippet> declared = new ArrayList<>(
                shell.snippets().filter(DeclarationSnippet.class::isInstance).toList());
        Collections.reverse(declared);
        declared.forEach(shell::drop);
        classFiles.tidy();
        assertTrue(found.remove(found.size() - 1).contains("control does not change"));
        assertEquals(List.of(), found, file.toString());
    }

    private static List<String> warnings(List<String> cells, List<Class<?>> drawn) {
        Pieces pieces = new Pieces(shell.sourceCodeAnalysis());
        List<String> found = new ArrayList<>();
        for (String cell : cells)
            for (Optional<Piece> next = pieces.next("cell", cell, 0); next.isPresent(); ) {
                Piece piece = next.get();
                next = pieces.next("cell", cell, piece.end());
                found.addAll(warnings.find(piece, next.isEmpty() ? List.of(Object.class) : drawn));
                if (!piece.isMagic()) shell.eval(piece.source());
            }
        return found;
    }

    private static List<String> imports() throws IOException {
        List<String> imports = new ArrayList<>(List.of(
                "import java.io.*; import java.math.*; import java.util.*; import static grapevine.kernel.Display.*;"));
        for (URL url : loader.resources(Startup.IMPORTS).toList())
            try (InputStream in = url.openStream()) {
                imports.add(new String(in.readAllBytes(), StandardCharsets.UTF_8));
            }
        return imports;
    }

    private static List<String> cells(Path file) throws IOException {
        String text = Files.readString(file);
        if (file.toString().endsWith(".md"))
            return Pattern.compile("(?s)```java\n(.*?)```")
                    .matcher(text)
                    .results()
                    .map(block -> block.group(1))
                    .toList();
        List<String> cells = new ArrayList<>();
        for (JsonElement element :
                JsonParser.parseString(text).getAsJsonObject().getAsJsonArray("cells")) {
            JsonObject cell = element.getAsJsonObject();
            if (!cell.get("cell_type").getAsString().equals("code")) continue;
            String source = joined(cell.get("source")).replaceAll("(?m)^%%?time\\b", "");
            for (MatchResult load : LOAD.matcher(source).results().toList())
                source = source.replace(load.group(), Files.readString(file.resolveSibling(load.group(1))));
            cells.add(source);
            JsonElement solution = cell.getAsJsonObject("metadata").get("solution");
            if (solution != null) cells.add(joined(solution));
        }
        return Collections.unmodifiableList(cells);
    }

    private static String joined(JsonElement lines) {
        if (!lines.isJsonArray()) return lines.getAsString();
        return lines.getAsJsonArray().asList().stream()
                .map(JsonElement::getAsString)
                .collect(Collectors.joining());
    }

    private record CompileOnly(CellClasses classes) implements ExecutionControlProvider {
        @Override
        public String name() {
            return "compileOnly";
        }

        @Override
        public ExecutionControl generate(ExecutionEnv environment, Map<String, String> parameters) {
            return new DirectExecutionControl(classes) {
                @Override
                protected String invoke(Method snippet) {
                    return "";
                }
            };
        }
    }
}
