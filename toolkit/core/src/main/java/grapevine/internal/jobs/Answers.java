package grapevine.internal.jobs;

import com.google.gson.JsonParseException;
import grapevine.base.internal.UserNotes;
import grapevine.base.internal.files.HeldFiles;
import grapevine.core.WholeFile;
import grapevine.internal.saving.JobParcel;
import grapevine.internal.saving.ListedNeighbors;
import grapevine.internal.saving.ReuseCheck;
import grapevine.internal.saving.SavedRuns;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The folder with the answers of a job file, as one call of a sweep or of a claim sees it. */
public final class Answers {
    private final Path folder;
    private final ReuseCheck check = new ReuseCheck();
    private final Set<String> said = new HashSet<>();

    public Answers(Path jobFile) {
        folder = Path.of(jobFile + ".answers");
    }

    public boolean exist() {
        return Files.isDirectory(folder);
    }

    /** The answers whose names are not {@linkplain ListedNeighbors#marked marked}. */
    List<Path> unmarked() throws IOException {
        if (!exist()) return List.of();
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(".json"))
                    .filter(file -> !ListedNeighbors.isMarked(file.getFileName().toString()))
                    .toList();
        }
    }

    private Path file(String name) {
        return folder.resolve(name + ".json");
    }

    /**
     * The answer to a job; empty if there is none, or if its code now gives other numbers.
     *
     * @param run the job, which is begun here if it has a user's code
     */
    public Optional<String> find(JobParcel job, ReuseCheck.Repeatable run) throws IOException {
        if (job.label.obstacle() != null && said.add(job.label.obstacle()))
            UserNotes.print("Answers in " + folder
                    + " are found by what is sent, and only their first rounds are checked, since "
                    + job.label.obstacle() + ". Delete that folder after a change.");
        Optional<Path> named = job.names().map(this::file).filter(Files::exists).findFirst();
        Path file = named.orElseGet(() -> file(job.earlierName()));
        try {
            String answer = Files.readString(file);
            boolean earlierKey = named.isEmpty() && job.label.renamed();
            if (job.label.pieces().isEmpty() && !earlierKey) return Optional.of(answer);
            SavedRuns.Whole stored = SavedRuns.GSON.fromJson(answer, SavedRuns.Whole.class);
            boolean holds = stored.failed() != null
                    || isKept(job, file, check.objection(run, job.label.pieces(), earlierKey, stored));
            return holds ? Optional.of(answer) : Optional.empty();
        } catch (NoSuchFileException none) {
            return Optional.empty();
        }
    }

    /**
     * Sets an answer aside that this machine does not confirm. If the next one differs too, the cluster really computes
     * other numbers, and asking a third time would not help.
     */
    private boolean isKept(JobParcel job, Path file, Optional<ReuseCheck.Objection> objection) throws IOException {
        Path outdated = folder.resolve(job.name() + ".outdated");
        if (objection.isEmpty()) {
            if (Files.exists(outdated)) HeldFiles.delete(outdated);
            return true;
        }
        if (objection.get().failed() || Files.exists(outdated)) {
            if (said.add("kept"))
                System.err.println(folder + " holds runs " + objection.get().text()
                        + ". They are used as the cluster gave them; delete that folder to compute them again.");
            return true;
        }
        HeldFiles.move(file, outdated, StandardCopyOption.REPLACE_EXISTING);
        if (said.add(objection.get().text())) UserNotes.print(objection.get().note(folder));
        return false;
    }

    /** Writes an answer. A job that is started again and fails does not replace its earlier result. */
    public void write(JobParcel job, SavedRuns.Whole answer) throws IOException {
        Path file = file(job.name());
        if (answer.failed() == null || !hasResult(file))
            WholeFile.write(file, beside -> Files.writeString(beside, SavedRuns.GSON.toJson(answer)));
    }

    private static boolean hasResult(Path answer) throws IOException {
        if (!Files.exists(answer)) return false;
        try {
            SavedRuns.Whole earlier = SavedRuns.GSON.fromJson(Files.readString(answer), SavedRuns.Whole.class);
            return earlier != null && earlier.failed() == null;
        } catch (JsonParseException | CharacterCodingException damaged) {
            return false;
        }
    }
}
