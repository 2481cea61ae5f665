package grapevine.studies.internal.claims;

import grapevine.Judgement;
import grapevine.Judgement.Role;
import grapevine.Scale;
import grapevine.data.MHealth;
import grapevine.data.io.PublishedFiles;
import grapevine.lab.verify.ClaimRunCheck;
import grapevine.lab.verify.SavedResult;
import grapevine.lab.verify.Verification;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.Stream;

/** Offers the reported runs of the published systems' judgements to the command {@code verify}. */
public final class JudgementChecks {
    private static final String ENDING = ".json";

    private JudgementChecks() {}

    /** Offers the runs in a judgement, whose file has the name of its claim, or in a folder of them. */
    public static void offer(String path) throws IOException {
        Verification verification =
                Verification.current().orElseThrow(() -> new IllegalStateException("Bug: verify has not started"));
        try (Stream<Path> files = Files.walk(Path.of(path), 1)) {
            files.filter(file -> file.toString().endsWith(ENDING)).sorted().forEach(file -> offer(file, verification));
        }
    }

    /** Claims read only examples that every copy of a data set has, except on MHEALTH, whose partial copy has other rows. */
    private static boolean lacksItsCopy(Judgement judged) {
        if (!judged.code(Role.SYSTEM).contains("MHEALTH, 6 of 23 columns")) return false;
        new MHealth().load(); // which may download the published files
        return PublishedFiles.copy(new MHealth()).isEmpty();
    }

    private static void offer(Path file, Verification verification) {
        String name = String.valueOf(file.getFileName());
        PublishedClaim published = Claims.named(List.of(name.substring(0, name.length() - ENDING.length())))
                .get(0);
        Judgement judged = Judgement.from(file);
        Set<String> contenders = new HashSet<>(); // the control may be the rival
        for (Role role : Role.values()) {
            double[] values = judged.values(role);
            if (!contenders.add(judged.code(role) + " " + Arrays.toString(values))) continue;
            for (int index = 0; index < values.length; index++) {
                long seed = judged.seeds().get(index);
                String run = role + ", seed " + seed;
                DoubleUnaryOperator score = factor -> {
                    if (lacksItsCopy(judged)) throw new SavedResult.Unverifiable(SavedResult.SAVED_WITH_OTHER_COPY);
                    return published.claim().apply(Scale.NOTEBOOK).score(role, factor * judged.chosen(role), seed);
                };
                verification.offer(
                        name + run, new ClaimRunCheck(name, run, judged.metric(), values[index], Double.NaN, score));
            }
        }
    }
}
