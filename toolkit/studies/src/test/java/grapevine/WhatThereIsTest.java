package grapevine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import grapevine.channel.Times;
import grapevine.core.Algorithm;
import grapevine.core.Attack;
import grapevine.core.Compression;
import grapevine.core.Consensus;
import grapevine.core.Metric;
import grapevine.core.Schedule;
import grapevine.core.StoppingRule;
import grapevine.core.Task;
import grapevine.core.TrainingOption;
import grapevine.data.Corruption;
import grapevine.data.Imbalance;
import grapevine.data.Partition;
import grapevine.data.Source;
import grapevine.graph.GraphSchedule;
import grapevine.graph.Weights;
import grapevine.studies.Study;
import grapevine.tasks.Models;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * The page {@code docs/reference/what-there-is.md} lists every value that an experiment takes, and every study, with the first sentence of its Javadoc.
 * {@code -Dgrapevine.record=true} writes it anew.
 */
class WhatThereIsTest {
    private static final Path PAGE = Path.of("../../docs/reference/what-there-is.md");
    private static final Pattern DOC =
            Pattern.compile("/\\*\\*((?:(?!\\*/).)*)\\*/(?:(?!/\\*\\*)[^;{])*\\brecord (\\w+)\\(", Pattern.DOTALL);

    private static final String CONSENSUS =
            "An operator merges the models that a client has received, which are the rows of an array. "
                    + "Some operators merge posteriors instead, which have a mean and a variance for each weight.\n\n";

    private static final String STUDIES =
            "A study is a small simulation of a published system that does not train clients on a graph. "
                    + "It runs by itself, without an `Experiment`.\n\n";

    private static Map<String, Class<?>> axes() {
        Map<String, Class<?>> axes = new LinkedHashMap<>();
        axes.put("Algorithms: `algorithm(...)`", Algorithm.class);
        axes.put("Consensus operators: `consensus(...)`", Consensus.class);
        axes.put("Attacks: `attack(clients, ...)`", Attack.class);
        axes.put("Compression: `channel(c -> c.compress(...))`", Compression.class);
        axes.put("Weights: `mixing(...)`", Weights.class);
        axes.put("Graphs that change: `graphs(...)`", GraphSchedule.class);
        axes.put("Durations: `timing(t -> t.compute(...).link(...))`", Times.class);
        axes.put("What changes from round to round: `schedule(...)`", Schedule.class);
        axes.put("Training options: `trainWith(...)`", TrainingOption.class);
        axes.put("Models with options: `model(...)`", Supplier.class);
        axes.put("Data: `data(...)`", Source.class);
        axes.put("Partitions: `partition(...)`", Partition.class);
        axes.put("Sizes of the clients: `imbalance(...)`", Imbalance.class);
        axes.put("Corruption: `corruption(...)`", Corruption.class);
        axes.put("Tasks without data: `task(...)`", Task.class);
        axes.put("Metrics: `metric(...)`, or `run.measure(...)`", Metric.class);
        axes.put("Stopping rules: `until(...)`", StoppingRule.class);
        axes.put("Studies, which need no experiment: `study.run(steps, seed)`", Study.class);
        return axes;
    }

    @Test
    void thePageListsEveryValue() throws IOException {
        StringBuilder page = new StringBuilder(
                """
                # What there is

                These are the graphs, models, algorithms and other building blocks that come with Grapevine. Each heading names the call
                that takes them, and Shift+Tab on a name has its details. A record of your own, typed into a cell, works in the same way.
                """);
        page.append(graphs()).append(models());
        List<Class<?>> records = ReflectionSupport.findAllClassesInPackage(
                        "grapevine",
                        type -> type.isRecord() && Modifier.isPublic(type.getModifiers()) && isShipped(type),
                        name -> name.matches("grapevine\\.(?!base\\.|lab\\.)(\\w+\\.)?\\w+"))
                .stream()
                .sorted(Comparator.comparing(Class::getSimpleName))
                .toList();
        for (Map.Entry<String, Class<?>> axis : axes().entrySet()) {
            page.append("\n## ").append(axis.getKey()).append("\n\n");
            if (axis.getValue() == Consensus.class) page.append(CONSENSUS);
            if (axis.getValue() == Study.class) page.append(STUDIES);
            page.append("| | |\n|---|---|\n");
            for (Class<?> type : records) if (axis.getValue().isAssignableFrom(type)) page.append(row(type));
        }
        if (Boolean.getBoolean("grapevine.record")) Files.writeString(PAGE, page);
        assertEquals(page.toString(), Files.readString(PAGE), "run this test with -Dgrapevine.record=true");
    }

    private static boolean isShipped(Class<?> type) {
        return !type.getProtectionDomain().equals(WhatThereIsTest.class.getProtectionDomain());
    }

    private static String graphs() throws IOException {
        return Pattern.compile("(?s)/\\*\\*((?:[^*]++|\\*(?!/))*+)\\*/\\s*public static Topology (\\w+\\([^)]*\\))")
                .matcher(Files.readString(Path.of("../core/src/main/java/grapevine/graph/Topology.java")))
                .results()
                .filter(doc -> !doc.group(2).endsWith("(String file)")) // the form with a path has the row
                .map(doc -> "| `Topology." + doc.group(2).replaceAll("[\\w.\\[\\]<>]+ (\\w+)", "$1") + "` | "
                        + sentence(doc.group(1)) + " |\n")
                .collect(Collectors.joining("", "\n## Graphs: `Experiment.on(...)`\n\n| | |\n|---|---|\n", ""));
    }

    /** Models are names and no types, so the rows are compared with the names that an unknown one is offered. */
    private static String models() {
        String rows =
                """
                | `softmax` | Softmax regression: one linear layer. |
                | `linear` | Linear regression, for numeric targets. |
                | `mlp(64)` | A multilayer perceptron with ReLU; `mlp(128, 64)` has two hidden layers. |
                | `convNet` | Two convolutions and two linear layers, with dropout, after PyTorch's MNIST example. |
                | `leNet` | LeNet-5 with ReLU and max-pooling. |
                | `fedAvgCnn` | The network of the FedAvg paper: two 5x5 convolutions with max-pooling, and a dense layer of 512. |
                | `dropoutCnn` | The network of the usual benchmark of federated simulators: two 3x3 convolutions, max-pooling, dropout, and a dense layer of 128. |
                | `groupNormCnn` | Four convolutions with group normalisation. It learns photographs in few epochs. |
                | `patchResNet` | A residual network with group normalisation, whose convolutions look at patches that do not overlap. That makes it cheap enough to train from scratch on a laptop. |
                | `resNet8` | The smallest ResNet for small images, with group normalisation. |
                | `resNet20` | ResNet-20, the usual network for CIFAR-10, with group normalisation in 8 groups, and 1x1 convolutions in the shortcuts that change the shape. |
                | `resNet20BatchNorm` | The same with batch normalisation. |
                | `resNet18` | ResNet-18 for small images, with group normalisation. |
                | `resNet50` | ResNet-50 for small images, with group normalisation. |
                | `uNet` | A U-Net for segmentation; its widths default to `uNet(8, 16, 32)`. |
                | `vae` | A variational autoencoder; its widths and latent size default to `vae(512, 256, 2)`. |
                | `convVae` | A convolutional variational autoencoder, by default `convVae(32, 64, 32)`. |
                | `transformer` | A small Llama that predicts each next byte of a text; its width, layers, heads and context default to `transformer(64, 4, 4, 64)`. |
                """;
        String offered = assertThrows(IllegalArgumentException.class, () -> Models.named("unknown"))
                .getMessage();
        assertEquals(
                offered.replaceAll(".* one of |, got .*", ""),
                rows.lines().map(row -> row.split("`")[1]).collect(Collectors.joining(", ")));
        return "\n## Models: `model(name)`\n\n| | |\n|---|---|\n" + rows;
    }

    private static String row(Class<?> type) throws IOException {
        String module = Study.class.isAssignableFrom(type)
                ? "studies"
                : type.getPackageName().endsWith("pretrained") ? "pretrained" : "core";
        String source = Files.readString(
                Path.of("..", module, "src/main/java", type.getName().replace('.', '/') + ".java"));
        for (Matcher doc = DOC.matcher(source.replaceAll("(?s)@Guarantee\\(.*?\\)", "")); doc.find(); )
            if (doc.group(2).equals(type.getSimpleName()))
                return "| `" + call(type) + "` | " + sentence(doc.group(1)) + " |\n";
        throw new AssertionError(type.getName() + " needs Javadoc");
    }

    /** What one types: {@code of(...)} where there is one, else the shortest constructor that takes anything, and any label. */
    private static String call(Class<?> type) {
        Stream<Executable> factories = Arrays.stream(type.getMethods())
                .filter(method -> method.getName().equals("of") && method.getReturnType() == type)
                .map(method -> (Executable) method);
        Stream<Executable> constructors =
                Arrays.stream(type.getConstructors()).map(constructor -> (Executable) constructor);
        return Stream.concat(factories, constructors)
                .filter(call -> call.getParameterCount() > 0)
                .min(Comparator.<Executable, Boolean>comparing(call -> call instanceof Constructor<?>)
                        .thenComparing(call -> Arrays.stream(call.getParameters())
                                .noneMatch(part -> part.getName().equals("label")))
                        .thenComparing(Executable::getParameterCount)
                        .thenComparing(Executable::toString))
                .map(call -> Arrays.stream(call.getParameters())
                        .map(Parameter::getName)
                        .collect(Collectors.joining(
                                ", ",
                                (call instanceof Method ? type.getSimpleName() + ".of" : "new " + type.getSimpleName())
                                        + "(",
                                ")")))
                .orElse("new " + type.getSimpleName() + "()");
    }

    private static String sentence(String doc) {
        String text = doc.split("<pre>|<p>|@param|@throws")[0]
                .replaceAll("\\s*\\n\\s*\\*\\s*", " ")
                .replaceAll("\\{@link (?:[a-z]+\\.)*#?([\\w#]+)\\s*}", "`$1`")
                .replaceAll("(?<=\\w)#(?=\\w+`)", ".")
                .replaceAll("\\{@code ((?:[^{}]|\\{[^}]*})*)}", "`$1`")
                .replaceAll("<[^>]+>", "")
                .replace("&gt;", ">")
                .replace("|", "\\|")
                .replaceAll("[*\\s]+$", "")
                .replaceAll("\\s+", " ")
                .trim();
        return text.replaceFirst("\\.( [A-Z(].*|$)", ".");
    }
}
