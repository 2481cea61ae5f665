package grapevine.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import grapevine.kernel.internal.docs.LibraryApi;
import grapevine.kernel.internal.docs.ListedNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.dflib.jjava.jupyter.kernel.display.mime.MIMEType;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What newcomers guess at the real toolkit, and what they read then. Nothing is trained. */
@Tag("slow")
class ToolkitGuessesTest {
    private static final Path CORE = Path.of("../core/target").toAbsolutePath().normalize();
    private static final TestNotebook notebook = new TestNotebook();

    @TempDir
    static Path folder;

    @BeforeAll
    static void start() throws IOException {
        assumeTrue(Files.exists(CORE.resolve("lib")), "it needs the jars that ./lab builds");
        notebook.value(
                "%classpath " + sweepWithItsSource(),
                "%classpath " + CORE + "/lib/*.jar",
                "%classpath " + CORE + "/classes",
                Files.readString(CORE.resolve("classes").resolve(Startup.IMPORTS)),
                "Experiment experiment = null; Run run = null; Round round = null; NDArray X = null;");
    }

    /** The Javadoc is read from the jar of sources beside a class's jar. */
    private static Path sweepWithItsSource() throws IOException {
        jar("sweep-sources.jar", CORE.resolveSibling("src/main/java"), "grapevine/Sweep.java");
        return jar("sweep.jar", CORE.resolve("classes"), "grapevine/Sweep.class");
    }

    private static Path jar(String name, Path root, String entry) throws IOException {
        Path jar = folder.resolve(name);
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new ZipEntry(entry));
            Files.copy(root.resolve(entry), out);
        }
        return jar;
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            Experiment.ring(8).run()                   | the call is run(int rounds)
            experiment.chart("accuracy")               | mean run(rounds).chart("accuracy")?
            Sweep.of(experiment).vary("q", Experiment::drop, 0.1, 0.2) | mean channel(c -> c.drop(
            Sweep.of(experiment).vary("a", Experiment::dirichelt, 0.1) | mean dirichlet?
            run.plot()                                 | mean chart()?
            run.chart("accuracy").show()               | leave show() out, or use display(...)
            experiment.drop(0.1)                       | mean channel(c -> c.drop(0.1))?
            experiment.defence(new Krum(1))            | mean consensus(new Krum(1))?
            experiment.algorithm("FedAvg")             | mean new FedAvg()?
            experiment.attack(0.2, new SignFlip())     | attack(int clients, Attack attack)
            experiment.algorithm(new Adam(0.01))       | new KlAdam(double learningRate)
            Experiment.compare(run, run.fork(e -> e))  | mean run.compare(run.fork(e -> e))?
            experiment?                                | Shift+Tab explains
            help(run)                                  | Shift+Tab explains
            experiment.fit(10)                         | mean run(int rounds)?
            experiment.weight_decay(1e-4)              | mean trainWith(new WeightDecay(1e-4))?
            experiment.algorithm(new Krum(1))          | mean consensus(new Krum(1))?
            experiment.algorithm(new FedMedian())      | mean consensus(new CoordinateMedian())?
            experiment.algorithm(new FedAdam())        | mean new FedAvg().outer(
            experiment.fedProx(0.1)                    | new FedProx(double learningRate, double mu)
            experiment.topology("ring")                | mean Topology.ring(int n)?
            experiment.save("a")                       | mean run(rounds).save("a")?
            new Experiment(8)                          | Experiment.ring
            Sweep.of(experiment).table()               | mean run(rounds).table()?
            run.savefig("a.png")                       | mean chart().save(String file)?
            run.chart().xlabel("a")                    | x(c -> c.title(String text))
            run.table().sort_on("a")                   | mean sortOn("a")?
            plot(run)                                  | mean run.chart()?
            sns.lineplot(run)                          | modules do not exist in Java
            round.grad(X)                              | mean gradients(X)?
            """)
    void aGuessGetsTheRealCall(String guess, String hint) {
        String error = notebook.failure(guess).plain();
        assertTrue(error.contains(hint), error);
    }

    @ParameterizedTest
    @CsvSource({"experiment.dropout(0.5)", "experiment.split(0.8)", "experiment.size()", "round.clip(X)"})
    void aCallThatOnlyLooksAlikeIsNotProposed(String guess) {
        String error = notebook.failure(guess).plain();
        assertFalse(error.contains("did you mean"), error);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            vary("drop", (e, q) -> e.channel(c -> c.drop(q)), 0, 0.1, 1) | these values need one type; write 0.0, 0.1, 1.0
            tune("rate", Experiment::gossipSgd, 0.5, null, -1)           | these values need one type; write 0.5, null, -1.0
            vary("rate", (e, r) -> e.klAdam(r), List.of(0.1, 1))         | these values need one type; write 0.1, 1.0
            vary("clients", Experiment::ring, 4, 8, 16)                  | Experiment::ring makes a new Experiment instead of changing one; write Experiment::clients
            vary("size", Experiment::on, 2, 3)                           | Experiment::on makes a new Experiment instead of changing one; write a lambda that changes its first argument
            """)
    void whatJavaCannotInferGetsOneLine(String call, String line) {
        List<String> error =
                notebook.failure("Sweep.of(experiment)." + call).plain().lines().toList();
        assertEquals(List.of(line), error.subList(3, error.size()), String.join("\n", error));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\"a\", a -> experiment, 1, 2",
                "\"drop\", Channel::drop, 0.1, 0.2",
                "\"data\", Experiment::data, \"blobs\", new Digits(100, 50, 0)",
                "Experiment::dirichlet, 0.1, 1",
                "\"algorithm\", new GossipSgd(), new KlAdam()"
            })
    void argumentsThatFitNoGenericOverloadGetTheCallsExample(String arguments) {
        List<String> error = notebook.failure("Sweep.of(experiment).vary(" + arguments + ")")
                .plain()
                .lines()
                .toList();
        assertEquals(4, error.size(), String.join("\n", error));
        assertTrue(
                error.get(3).startsWith("vary does not take these arguments; write it as in sweep.vary("),
                error.get(3));
    }

    @Test
    void ofSeveralGenericOverloadsWithoutAnExampleOnlyOneReasonIsGiven() {
        notebook.value("<T> void twice(List<T> a, List<T> b) {}", "<T> void twice(T a, T b, T c) {}");
        String message = notebook.failure("twice(1, 2)").message();
        assertEquals(1, message.lines().count(), message);
        assertTrue(message.startsWith("no suitable method found for twice(int,int): "), message);
    }

    @Test
    void mixedValuesAreNotBlamedForAnotherMistake() {
        String error = notebook.failure("Sweep.of(experiment).vary(\"H\", (e, h) -> e.localSteps(h), 1, 2.5)")
                .plain();
        assertFalse(error.contains("write 1.0"), error);
    }

    @Test
    void whatTheToolkitHidesIsNotProposedForImport() {
        String error = notebook.failure("Matrix.zeros(2)").plain();
        assertFalse(error.contains("import grapevine"), error);
    }

    @Test
    void shiftTabExplainsTheMethodsOfAnArray() {
        String text = new Inspector(notebook.evaluator)
                .inspect("X.mul", 5, false)
                .orElseThrow()
                .getData(MIMEType.TEXT_PLAIN)
                .toString();
        assertTrue(text.contains("Multiplies this NDArray by a number element-wise"), text);
    }

    @Test
    void aRefusedValueShowsOnlyTheLineOfTheCell() {
        String error = notebook.failure("new Channel().drop(2)").plain();
        assertEquals(1, error.lines().filter(line -> line.startsWith("    at ")).count(), error);
    }

    @Test
    void everySynonymStandsForSomethingThatExists() throws ClassNotFoundException {
        ClassLoader loader = notebook.evaluator.loader();
        Set<String> lines = ListedNames.read(loader, "META-INF/grapevine/synonyms.txt");
        assertFalse(lines.isEmpty());
        for (String line : lines)
            for (String meaning : line.substring(0, line.indexOf(':')).split(" ", -1)) {
                Class<?> type = loader.loadClass(meaning.replaceFirst("#.*", ""));
                assertTrue(
                        !meaning.contains("#")
                                || Stream.concat(LibraryApi.methods(type, true), LibraryApi.methods(type, false))
                                        .anyMatch(method -> meaning.equals(
                                                method.getDeclaringClass().getName() + "#" + method.getName())),
                        meaning);
            }
    }
}
