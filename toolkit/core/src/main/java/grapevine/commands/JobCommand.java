package grapevine.commands;

import static grapevine.base.Records.require;

import grapevine.Cluster;
import grapevine.base.Notice;
import grapevine.lab.clusters.JobFile;
import grapevine.lab.store.RunResult;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Does one job: {@code ./lab job FILE N}. Exits with 1 if its run fails; one that diverges is a result. */
public final class JobCommand {
    private JobCommand() {}

    public static void main(String[] args) throws IOException {
        try {
            require(args.length == 2 && args[1].matches("\\d{1,9}"), "job needs FILE N, got " + List.of(args));
            RunResult.Failure failure = JobFile.work(Path.of(args[0]), Integer.parseInt(args[1]), Cluster::answer);
            if (failure != null) {
                Notice.COMMAND_FAILED.print("job " + args[1] + " failed: " + failure.text());
                System.exit(1);
            }
        } catch (IllegalArgumentException refused) {
            Notice.COMMAND_FAILED.print(refused.getMessage());
            System.exit(2);
        }
        System.exit(0); // engines leave threads behind
    }
}
