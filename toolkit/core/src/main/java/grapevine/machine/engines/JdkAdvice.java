package grapevine.machine.engines;

import java.util.Optional;
import java.util.Set;

/** Says which JDK to install where an engine is not built for this one, but may be for another on the same computer. */
public final class JdkAdvice {
    private JdkAdvice() {}

    /** The advice for this JDK; empty if another one would not help. */
    public static Optional<String> forEngine(String engine) {
        return forEngine(engine, System.getProperty("os.name"), System.getProperty("os.arch"));
    }

    static Optional<String> forEngine(String engine, String system, String processor) {
        if (system.startsWith("Windows") && !processor.equals("amd64"))
            return advice(
                    processor,
                    "install one for x64, which also runs on ARM laptops, by winget install --architecture x64"
                            + " EclipseAdoptium.Temurin.25.JDK");
        if (system.startsWith("Mac") && processor.equals("x86_64") && engine.equals("PyTorch"))
            return advice(processor, "on Apple silicon, install one for aarch64, by brew install --cask temurin@25");
        if (system.equals("Linux") && Set.of("i386", "arm").contains(processor))
            return advice(processor, "install a 64-bit one");
        return Optional.empty();
    }

    private static Optional<String> advice(String processor, String remedy) {
        return Optional.of("this JDK is for " + processor + ", so " + remedy + ", and let JAVA_HOME name it");
    }
}
