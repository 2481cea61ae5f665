// What the command doctor tries in Java. A finding is one line: doctor, status, topic and text, separated by tabs.
import grapevine.machine.gpu.Devices;

class Trial {
    static void say(String status, String topic, String text) {
        System.out.println(String.join("\t", "\ndoctor", status, topic, text.replaceAll("\\R", "\t")));
    }

    static boolean passes(String topic, Supplier<String> step) {
        say("begun", topic, "");
        try {
            say("ok", topic, step.get());
            return true;
        } catch (RuntimeException | LinkageError error) {
            var causes = Stream.<Throwable>iterate(error, Objects::nonNull, Throwable::getCause).limit(20).toList();
            say("FAILED", topic, error + (causes.size() > 1 ? "\ncaused by " + causes.get(causes.size() - 1) : ""));
            return false;
        }
    }

    static String device() {
        return Devices.chosen().map(Devices::shortName).map(Engines::useDevice).orElse("cpu, since no other is chosen");
    }

    static String engine() {
        String name = Engines.standard();
        return name + " " + Engines.version(name) + "; this machine can run " + String.join(", ", Engines.available());
    }

    static Run trained() {
        return Experiment.ring(3).data(new Digits(48, 10, 0)).model("mlp(16)").batch(8).gossipSgd(0.01).run(2);
    }

    static double[] weights;
    static String path;

    static String training() {
        try (Run run = trained()) {
            weights = run.models()[0];
            path = run.gradientPath();
            if (!Arrays.stream(weights).allMatch(Double::isFinite)) throw new IllegalStateException("the weights are not finite");
            return "three clients trained a small network for two rounds on " + run.device();
        }
    }

    static String fastPath() {
        System.setProperty("grapevine.deviceNeutral", "true");
        try (Run run = trained()) {
            double[] general = run.models()[0];
            double apart = IntStream.range(0, general.length).mapToDouble(k -> Math.abs(general[k] - weights[k])).max().orElseThrow();
            if (!(apart < 1e-5)) throw new IllegalStateException("its weights differ from the engine's by " + apart);
            return "gradients are " + path + ", and give the engine's weights";
        }
    }

    static void all() {
        Runtime java = Runtime.getRuntime();
        say("ok", "toolkit", "runs cells, with " + java.availableProcessors() + " processors and a heap of up to " + (java.maxMemory() >> 20) + " MiB");
        if (!passes("device", Trial::device)) Engines.useDevice("cpu");
        if (!passes("engine", Trial::engine) || !passes("training", Trial::training)) return;
        if (path.startsWith("computed directly")) passes("fast path", Trial::fastPath);
        else say("note", "fast path", "gradients are " + path);
    }
}
Trial.all();
