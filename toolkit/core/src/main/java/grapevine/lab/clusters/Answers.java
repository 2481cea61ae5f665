package grapevine.lab.clusters;

import com.google.gson.JsonParseException;
import grapevine.base.Notice;
import grapevine.base.files.HeldFiles;
import grapevine.base.files.WholeFile;
import grapevine.checkpoint.parts.KeptCopies;
import grapevine.lab.formats.Corrections;
import grapevine.lab.migration.OldKeys;
import grapevine.lab.store.JobContents;
import grapevine.lab.store.JobParcel;
import grapevine.lab.store.ReuseCheck;
import grapevine.lab.store.RunResult;
import grapevine.lab.trials.Job;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.io.FilenameUtils;

/** The folder with the answers of a job file, as one call of a sweep or of a claim sees it. */
public final class Answers {
    private final Path folder;
    private final ReuseCheck check = new ReuseCheck();
    private final Set<String> said = new HashSet<>();
    private OldKeys oldKeys; // null until an answer is missing

    public Answers(Path jobFile) {
        folder = Path.of(jobFile + ".answers");
    }

    private Path file(String name) {
        return folder.resolve(name + ".json");
    }

    /**
     * The answer to a job; empty if there is none, if it is outdated, or if its code now gives other numbers.
     *
     * @param contents gives what the job was packed from, by which an answer under an old name is found
     * @param run the job, which is begun here if it has a user's code
     */
    public Optional<String> find(JobParcel job, Supplier<Optional<JobContents>> contents, Supplier<Job> run)
            throws IOException {
        if (job.label.obstacle() != null && said.add(job.label.obstacle()))
            Notice.UNKNOWN_CODE.print("Answers in " + folder
                    + " are found by what is sent, and only their first rounds are checked, since "
                    + job.label.obstacle() + ". After such a change, give the jobs another file.");
        Optional<OldKeys.Found> old = Files.exists(file(job.name())) ? Optional.empty() : oldName(contents);
        Path file = file(old.map(OldKeys.Found::name).orElseGet(job::name));
        try {
            String answer = Files.readString(file);
            boolean coversLess = old.filter(OldKeys.Found::coversLess).isPresent();
            RunResult stored = RunResult.parse(answer);
            if (stored.failed() != null) return Optional.of(answer);
            if (stored.revision() < Corrections.REVISION) {
                Optional<ReuseCheck.Objection> outdated =
                        ReuseCheck.outdated(stored.revision(), run.get().setup());
                outdated.map(found -> found.note(folder)).filter(said::add).ifPresent(Notice.COMPUTED_AGAIN::print);
                if (outdated.isPresent()) return Optional.empty();
            }
            ReuseCheck.Repeatable again = first -> run.get().difference(first);
            boolean holds = isKept(job, file, check.objection(again, job.label.pieces(), coversLess, stored));
            return holds ? Optional.of(answer) : Optional.empty();
        } catch (NoSuchFileException none) {
            return Optional.empty();
        }
    }

    private Optional<OldKeys.Found> oldName(Supplier<Optional<JobContents>> contents) throws IOException {
        if (!Files.isDirectory(folder)) return Optional.empty();
        if (oldKeys == null)
            try (Stream<Path> files = Files.list(folder)) {
                Set<String> names = files.map(file -> file.getFileName().toString())
                        .filter(name -> name.endsWith(".json"))
                        .map(FilenameUtils::removeExtension)
                        .collect(Collectors.toSet());
                oldKeys = new OldKeys(names, this::text);
            }
        return contents.get().flatMap(job -> JobParcel.oldName(job, oldKeys));
    }

    /** An answer in any state, for a search of ASCII; empty if it has been set aside. */
    private String text(String name) {
        try {
            return Files.exists(file(name)) ? Files.readString(file(name), StandardCharsets.ISO_8859_1) : "";
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "Cluster.file(path) needs answers that can be read, got " + file(name) + ": " + e, e);
        }
    }

    /**
     * Sets an answer aside that this machine does not confirm. If the next one differs too, the cluster really computes
     * other numbers, and asking a third time would not help.
     */
    private boolean isKept(JobParcel job, Path file, Optional<ReuseCheck.Objection> objection) throws IOException {
        Path outdated = folder.resolve(job.name() + ".outdated");
        if (objection.isEmpty()) {
            if (Files.exists(outdated)) {
                new KeptCopies(outdated).keepOther();
                HeldFiles.delete(outdated);
            }
            return true;
        }
        if (objection.get().failed() || Files.exists(outdated)) {
            if (said.add("kept"))
                Notice.CLUSTER_DIFFERS.print(
                        folder + " holds runs " + objection.get().text() + ". They are used as the cluster gave them.");
            return true;
        }
        HeldFiles.move(file, outdated, StandardCopyOption.REPLACE_EXISTING);
        if (said.add(objection.get().text()))
            Notice.COMPUTED_AGAIN.print(objection.get().note(folder));
        return false;
    }

    /** Writes an answer, and keeps a copy of an outdated one. A job that fails does not replace its earlier result. */
    public void write(JobParcel job, RunResult answer) throws IOException {
        Path file = file(job.name());
        Optional<RunResult> earlier = result(file);
        if (answer.failed() != null && earlier.isPresent()) return;
        if (earlier.filter(run -> run.revision() != answer.revision()).isPresent()) new KeptCopies(file).keepOther();
        WholeFile.write(file, beside -> Files.writeString(beside, RunResult.GSON.toJson(answer)));
    }

    private static Optional<RunResult> result(Path answer) throws IOException {
        if (!Files.exists(answer)) return Optional.empty();
        try {
            return Optional.ofNullable(RunResult.parse(Files.readString(answer)))
                    .filter(run -> run.failed() == null);
        } catch (JsonParseException | CharacterCodingException damaged) {
            return Optional.empty();
        }
    }
}
