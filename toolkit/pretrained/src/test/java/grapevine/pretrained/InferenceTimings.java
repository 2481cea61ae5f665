package grapevine.pretrained;

import ai.djl.ndarray.NDManager;
import grapevine.core.Engines;
import grapevine.machine.Parallel;
import grapevine.pretrained.internal.encoders.ResNetEncoder;
import grapevine.pretrained.internal.encoders.SentenceEncoder;
import grapevine.pretrained.internal.files.ModelFiles;
import grapevine.pretrained.internal.files.ResNetTensors;
import java.lang.management.ManagementFactory;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.apache.commons.csv.CSVFormat;

/**
 * Times four pretrained models, and prints rows of the studies' table {@code timings.csv}. Its argument describes the
 * hardware. It takes about five CPU minutes.
 *
 * <p>A time is the CPU time of the one thread that computes, with the model loaded. The methods take turns, so that
 * other programs disturb all alike, and the shortest of three times counts. The rows for AVX2 come from the same
 * processor with {@code MKL_ENABLE_INSTRUCTIONS=AVX2 ONEDNN_MAX_CPU_ISA=AVX2 ATEN_CPU_CAPABILITY=avx2}, where
 * only the two small models are timed.
 */
final class InferenceTimings {
    private static final int TURNS = 3, SMALL_BATCH = 4;

    private final String hardware;
    private final Random random = new Random(0);

    private InferenceTimings(String hardware) {
        this.hardware = hardware;
    }

    public static void main(String[] hardware) {
        InferenceTimings timings = new InferenceTimings(hardware[0]);
        with(
                "sentence-transformers/all-MiniLM-L6-v2",
                (files, manager) ->
                        timings.texts("MiniLM, a transformer with 6 layers and 23 million parameters", files, manager));
        with(
                "timm/resnet18.a1_in1k",
                (files, manager) -> timings.images(
                        "ResNet-18, a convolutional network with 18 layers and 11 million parameters", files, manager));
        if (System.getenv("MKL_ENABLE_INSTRUCTIONS") != null) return;
        with(
                "distilbert/distilbert-base-uncased",
                (files, manager) -> timings.texts(
                        "DistilBERT, a transformer with 6 layers and 66 million parameters", files, manager));
        with(
                "microsoft/resnet-50",
                (files, manager) -> timings.images(
                        "ResNet-50, a convolutional network with 50 layers and 24 million parameters", files, manager));
    }

    private static void with(String model, BiConsumer<ModelFiles, NDManager> work) {
        try (ModelFiles files = PretrainedModel.of(model).open();
                NDManager manager = Engines.manager("PyTorch")) {
            Parallel.alone("PyTorch", 0, () -> work.accept(files, manager));
        }
    }

    private void texts(String model, ModelFiles files, NDManager manager) {
        SentenceEncoder encoder = new SentenceEncoder(files, manager);
        for (int k = 0; k < 10; k++) encoder.encode(List.of("warm up"), true);
        Map<String, IntUnaryOperator> lengths = new LinkedHashMap<>();
        for (int words : new int[] {3, 10, 24}) lengths.put("of equal length, up to " + words + " words", k -> words);
        for (int words : new int[] {12, 30})
            lengths.put("of mixed lengths, up to " + words + " words", k -> k == 1 ? words : 1 + random.nextInt(words));
        lengths.put("that are short except for one, up to 40 words", k -> k == 1 ? 40 : 3);
        for (int count : new int[] {6, 9, 12})
            lengths.forEach((kind, length) -> {
                List<String> texts = IntStream.range(0, count)
                        .mapToObj(k -> "card ".repeat(length.applyAsInt(k)))
                        .toList();
                List<String> sorted = texts.stream()
                        .sorted(Comparator.comparingInt(text -> -text.length()))
                        .toList();
                Map<String, Runnable> methods = new LinkedHashMap<>();
                methods.put("one text at a time", () -> inBatches(encoder, texts, 1));
                methods.put("small padded batches", () -> inBatches(encoder, texts, SMALL_BATCH));
                methods.put("small batches sorted by length", () -> inBatches(encoder, sorted, SMALL_BATCH));
                methods.put("all texts in one padded batch", () -> inBatches(encoder, texts, count));
                time("embed " + count + " texts " + kind, model, methods);
            });
    }

    /** No batch has more than the 512 tokens at which the encoder would split it. */
    private static void inBatches(SentenceEncoder encoder, List<String> texts, int size) {
        for (int from = 0; from < texts.size(); from += size)
            encoder.encode(texts.subList(from, Math.min(texts.size(), from + size)), true);
    }

    private void images(String model, ModelFiles files, NDManager manager) {
        for (int side : new int[] {32, 64, 96})
            try (NDManager scope = manager.newSubManager()) {
                Map<String, ResNetEncoder> kernels = new LinkedHashMap<>();
                for (boolean oneDnn : new boolean[] {true, false})
                    kernels.put(
                            oneDnn ? "weights in oneDNN's layout" : "channels last",
                            new ResNetEncoder(
                                    new ResNetTensors(files), scope, List.of(3, side, side), side, oneDnn, false));
                for (int count : new int[] {2, 4, 8}) {
                    float[] pixels = new float[count * 3 * side * side];
                    for (int k = 0; k < pixels.length; k++) pixels[k] = random.nextFloat();
                    Map<String, Runnable> methods = new LinkedHashMap<>();
                    kernels.forEach((layout, encoder) -> {
                        methods.put("one image at a time, " + layout, () -> {
                            for (int k = 0; k < count; k++) encoder.encode(pixels, k, k + 1);
                        });
                        methods.put("all images in one batch, " + layout, () -> encoder.encode(pixels, 0, count));
                    });
                    time("embed " + count + " images of " + side + " pixels square", model, methods);
                }
            }
    }

    private void time(String task, String model, Map<String, Runnable> methods) {
        Map<String, Long> shortest = new LinkedHashMap<>();
        for (int turn = 0; turn < TURNS; turn++)
            methods.forEach((method, work) -> {
                long start = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
                work.run();
                shortest.merge(
                        method, ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - start, Math::min);
            });
        shortest.forEach((method, nanoseconds) -> System.out.println(CSVFormat.DEFAULT.format(
                task, model, method, hardware, String.format(Locale.ROOT, "%.4f", nanoseconds / 1e9))));
    }
}
