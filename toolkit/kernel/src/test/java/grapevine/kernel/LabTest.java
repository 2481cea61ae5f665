package grapevine.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs a copy of {@code lab} with a Maven that fails. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "it needs a POSIX shell")
class LabTest {

    private static final Path ROOT = Path.of("../..");

    @TempDir
    Path folder;

    /** Without one, {@code lab} would install it. */
    @BeforeAll
    static void needsPython() throws InterruptedException {
        assumeTrue(FrontEnd.has("python3", "profiling"), "it needs python3 of version 3.15 or later");
    }

    @BeforeEach
    void copyLab() throws IOException {
        for (String file : List.of(
                "lab",
                "toolkit/kernel/src/wheel/maven_monitor.py",
                "toolkit/kernel/src/lab/java.args",
                "toolkit/kernel/src/lab/kernel.sh",
                "toolkit/kernel/src/lab/tools.sh")) Files.copy(ROOT.resolve(file), file(file));
    }

    /** A file in the copy's folder, which may not be there yet. */
    private Path file(String name) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        return file;
    }

    /** A program that is found before the machine's own. */
    private void program(String name, String script) throws IOException {
        Path program = file("bin/" + name);
        Files.writeString(program, "#!/bin/sh\n" + script + "\n");
        assertTrue(program.toFile().setExecutable(true));
    }

    /** Everything that {@code lab exec} says. */
    private List<String> lab() throws IOException, InterruptedException {
        Path said = folder.resolve("said");
        ProcessBuilder lab = new ProcessBuilder("sh", folder.resolve("lab").toString(), "exec", "-");
        lab.environment().merge("PATH", folder.resolve("bin") + ":", (path, bin) -> bin + path);
        lab.environment().put("GRAPEVINE_MAVEN_TIMEOUT", "1");
        lab.environment().remove("LD_PRELOAD");
        lab.environment().put("XDG_CACHE_HOME", folder.resolve("cache").toString());
        lab.redirectErrorStream(true).redirectOutput(said.toFile()).start().waitFor();
        return Files.readAllLines(said);
    }

    /** The last line of a build in which Maven says this. */
    private String lastLine(String maven) throws IOException, InterruptedException {
        program("mvn", maven + "\nexit 1");
        List<String> lines = lab();
        return lines.get(lines.size() - 1);
    }

    @Test
    @Tag("slow")
    void aStalledDownloadEndsTheBuildAndFreesTheLock() throws Exception {
        program("mvn", "[ \"$*\" != '-B -v' ] || exit; echo 'Downloading from test: file:/a.pom'; exec sleep 600");
        String said = String.join("\n", lab());
        assertTrue(said.matches("(?s).*fetching a.pom.*got nothing for 1 s while fetching file:/a.pom.*"), said);
        assertFalse(Files.exists(folder.resolve("build/lock.pid")));
    }

    @Test
    void aDamagedDownloadIsToldFromAMissingNetwork() throws Exception {
        String failed = "echo 'Could not transfer artifact a:b:jar:1 from central: ";
        assertEquals(
                "lab: Maven got a file that was damaged or changed on its way, and did not use it;"
                        + " try again, perhaps from another network",
                lastLine("case \"$*\" in *--strict-checksums*) " + failed + "Checksum validation failed' ;; esac"));
        assertEquals("lab: Maven could not load what it needs; is there a network?", lastLine(failed + "timed out'"));
    }

    @Test
    @Tag("slow")
    void theLockNeedsNoLinksAndIsTakenFromAProcessThatHasEnded() throws Exception {
        program("ln", "exit 1");
        Process ended = new ProcessBuilder("true").start();
        ended.waitFor();
        Files.writeString(file("build/lock.pid"), ended.pid() + "\n");
        assertEquals("lab: the build failed; Maven's words are above", lastLine(""));
        assertFalse(Files.exists(folder.resolve("build/lock.pid")));
    }

    @Test
    void aMissingJupyterHasNoFrontend() throws Exception {
        Process shell = new ProcessBuilder("sh", "-uc", ". toolkit/kernel/src/lab/tools.sh; find_frontend || echo none")
                .directory(folder.toFile())
                .start();
        assertEquals("none", shell.inputReader(StandardCharsets.UTF_8).readLine());
    }

    @Test
    void theSystemsJemallocIsFoundOnArm() throws Exception {
        Path library = Files.createFile(file("lib/libjemalloc.so.2"));
        program("uname", "echo aarch64");
        program("ldconfig", "echo '\tlibjemalloc.so.2 (libc6,AArch64) => " + library + "'");
        program(
                "find-allocator",
                "unset LD_PRELOAD; . toolkit/kernel/src/lab/kernel.sh; find_allocator; echo $allocator");
        Process shell = new ProcessBuilder("sh", "-c", "PATH=$PWD/bin:$PATH build=none find-allocator")
                .directory(folder.toFile())
                .start();
        assertEquals(
                library.toString(), shell.inputReader(StandardCharsets.UTF_8).readLine());
    }

    @Test
    @Tag("slow")
    void jemallocIsFetchedWhereAJdkIsThereAlready() throws Exception {
        Files.writeString(file("pom.xml"), "<version>1</version>");
        for (String jar : List.of(
                "core/target/grapevine-1",
                "pretrained/target/grapevine-pretrained-1",
                "studies/target/grapevine-studies-1",
                "kernel/target/grapevine-kernel-1",
                "spark/target/grapevine-spark-1"))
            for (String kind : List.of("", "-sources")) Files.createFile(file("toolkit/" + jar + kind + ".jar"));
        program("mvn", "");
        program("ldconfig", "");
        program("apt-get", "touch libjemalloc2_5.deb");
        program("dpkg-deb", "mkdir -p usr/lib/here && touch usr/lib/here/libjemalloc.so.2");
        List<String> said = lab();
        assertTrue(Files.exists(folder.resolve("build/jemalloc/usr/lib/here/libjemalloc.so.2")), said::toString);
    }

    /** Makes the copy look built, with a Python that prints its cache and a Java that counts its recordings. */
    private void pretendBuilt() throws IOException {
        for (String module : List.of("", "-pretrained", "-studies", "-kernel", "-spark", "-peers"))
            Files.createFile(file("build/lib/grapevine" + module + ".jar"));
        for (String module : List.of("core", "pretrained", "kernel"))
            Files.createFile(file("toolkit/" + module + "/target/lib/a.jar"));
        Files.createFile(file("toolkit/kernel/src/wheel/kernelspec/logo-svg.svg"));
        Files.createFile(file("toolkit/kernel/src/wheel/grapevine_kernel/script.j2"));
        Files.createFile(file("toolkit/kernel/src/wheel/labextension/package.json"));
        Files.createFile(file("toolkit/kernel/src/wheel/labextension/static/outputs.js"));
        Files.createFile(file("build/built"));
        program("javac", "");
        program(
                "java",
                "case $1 in -version) exec '" + Path.of(System.getProperty("java.home"), "bin", "java")
                        + "' -version ;; esac\necho \"recorded$JDK_JAVA_OPTIONS\" >>recordings; echo >build/kernel.jsa.new");
        program("python3", "echo \"$XDG_CACHE_HOME\"");
        Files.copy(folder.resolve("bin/python3"), file("build/python/bin/python"), StandardCopyOption.COPY_ATTRIBUTES);
        Files.writeString(file("toolkit/kernel/src/lab/jupyter.txt"), "");
        Files.writeString(file("build/python/jupyter.key"), folder.toRealPath().resolve("build") + "\n");
    }

    /** The last line that a command prints, for a user whose home is in the copy. */
    private String lab(String command, Map<String, String> variables) throws IOException, InterruptedException {
        ProcessBuilder lab = new ProcessBuilder("sh", "lab", command).directory(folder.toFile());
        lab.environment().keySet().retainAll(Set.of("PATH"));
        lab.environment().merge("PATH", folder.resolve("bin") + ":", (path, bin) -> bin + path);
        lab.environment().put("HOME", folder.resolve("home").toString());
        lab.environment().putAll(variables);
        Path said = folder.resolve("said");
        int status = lab.redirectErrorStream(true)
                .redirectOutput(said.toFile())
                .start()
                .waitFor();
        List<String> lines = Files.readAllLines(said);
        assertEquals(0, status, lines::toString);
        return lines.get(lines.size() - 1);
    }

    @Test
    @Tag("slow")
    void javasOptionsDoNotChangeTheArchiveOfClasses() throws Exception {
        pretendBuilt();
        lab("exec", Map.of("JDK_JAVA_OPTIONS", "-Xmx1g"));
        lab("exec", Map.of());
        for (String variable : List.of("JDK_JAVA_OPTIONS", "JAVA_TOOL_OPTIONS", "_JAVA_OPTIONS"))
            lab("exec", Map.of(variable, "-Xshare:off -Xlog:gc"));
        assertEquals(List.of("recorded"), Files.readAllLines(folder.resolve("recordings")));
    }

    @Test
    @Tag("slow")
    void allCommandsAndTheKernelUseOneCache() throws Exception {
        pretendBuilt();
        String cache = folder.toRealPath().resolve("build/private/cache").toString();
        for (String command : List.of("run", "figures", "grade", "exec", "job"))
            assertEquals(cache, lab(command, Map.of()), command);
        assertTrue(Files.readString(folder.resolve("build/jupyter/kernels/grapevine/kernel.json"))
                .contains("\"XDG_CACHE_HOME\": \"" + cache + "\""));
    }

    @Test
    @Tag("slow")
    void whatTheUsersOwnCacheHasIsFoundAndLeftAsItIs() throws Exception {
        pretendBuilt();
        String both = "huggingface/hub/models--a--both/", only = "huggingface/hub/models--a--only";
        List<String> theirs = List.of(
                both + "blobs/1", only + "/blobs/2", "grapevine/features/3.features", "grapevine/reproductions/kl/4");
        for (String name : theirs) Files.writeString(file("home/.cache/" + name), "theirs");
        Files.writeString(file("home/.cache/" + both + "refs/main"), "theirs");
        Files.writeString(file("build/private/cache/" + both + "refs/main"), "ours");
        Path cache = Path.of(lab("job", Map.of()));
        for (String name : theirs) assertEquals("theirs", Files.readString(cache.resolve(name)));
        assertEquals("ours", Files.readString(cache.resolve(both + "refs/main")));
        assertEquals("theirs", Files.readString(file("home/.cache/" + both + "refs/main")));

        Files.move(file("home/.cache/" + only), file("deleted"));
        lab("run", Map.of());
        assertFalse(Files.isSymbolicLink(cache.resolve(only)), "a dead link would block the next download");
    }

    /** The toolkit is built, by somebody else: nothing here can be written. Root, who can write anywhere, becomes nobody. */
    @Test
    void aToolkitThatSomebodyElseBuiltKeepsAUsersFilesAtHome() throws Exception {
        for (String made : List.of(
                "lib/grapevine.jar",
                "lib/grapevine-pretrained.jar",
                "lib/grapevine-studies.jar",
                "lib/grapevine-kernel.jar",
                "lib/grapevine-spark.jar",
                "lib/grapevine-peers.jar",
                "djl/pytorch/2.7.1/libtorch.so",
                "djl/digits",
                "built")) Files.createFile(file("build/" + made));
        for (String module : List.of("core", "pretrained", "kernel"))
            Files.createFile(file("toolkit/" + module + "/target/lib/a.jar"));
        Path home = Files.createDirectory(folder.resolve("home"));
        run("chmod", "-R", "a+rX,a-w", folder.toString());
        run("chmod", "a+w", home.toString());
        List<String> command = new ArrayList<>();
        if (System.getProperty("user.name").equals("root"))
            command.addAll(List.of("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups"));
        command.addAll(List.of(
                "env",
                "-u",
                "XDG_CACHE_HOME",
                "-u",
                "GRAPEVINE_CACHE",
                "HOME=" + home,
                "sh",
                folder + "/lab",
                "exec",
                "-"));
        run(command.toArray(String[]::new));
        run("chmod", "-R", "u+w", folder.toString());
        try (Stream<Path> files = Files.walk(home, FileVisitOption.FOLLOW_LINKS)) {
            assertEquals(
                    Set.of("java.args", "java-25.args", "kernel.json", "libtorch.so", "digits"),
                    files.filter(Files::isRegularFile)
                            .map(file -> file.getFileName().toString())
                            .collect(Collectors.toSet()));
        }
    }

    private static void run(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        process.getOutputStream().close();
        process.getInputStream().transferTo(System.out); // which Maven keeps with the test's report
        process.waitFor();
    }
}
