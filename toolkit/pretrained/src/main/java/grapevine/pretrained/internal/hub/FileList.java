package grapevine.pretrained.internal.hub;

import grapevine.data.io.Connections;
import grapevine.data.io.Download;
import grapevine.data.io.Remote;
import grapevine.pretrained.internal.files.Json;
import grapevine.pretrained.internal.files.ModelFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.commons.io.file.PathUtils;

/**
 * The files of a commit as the hub lists them. It decides what a 404 means where a mirror drops the hub's headers.
 *
 * @param files empty if the server gives no list
 */
record FileList(Set<String> files) {
    private static final int MEGABYTES = 8;
    private static final String FILE = "model.json";

    /** Asks the server. */
    static FileList of(HubSettings settings, Connections connections, String name, String commit) throws IOException {
        String address = settings.endpoint() + "/api/models/" + name + "/revision/" + commit;
        Path scratch = Files.createTempDirectory("grapevine-hub");
        try {
            new Download(new Remote(name, "", "", MEGABYTES, address), settings.headTimeout(), connections, false)
                    .to(scratch.resolve(FILE));
            Json model = new ModelFolder(name, scratch).json(FILE);
            Set<String> files = model.objects("siblings").stream()
                    .map(file -> file.text("rfilename", ""))
                    .collect(Collectors.toSet());
            boolean whole = model.text("sha", "").equals(commit) && files.contains(ModelFolder.CONFIG);
            return new FileList(whole ? files : Set.of());
        } catch (IOException | IllegalArgumentException noList) {
            if (Thread.currentThread().isInterrupted()) throw noList;
            return new FileList(Set.of()); // the caller refuses a model whose files stay in doubt
        } finally {
            PathUtils.deleteDirectory(scratch);
        }
    }

    boolean has(String file) {
        return files.contains(file);
    }

    /** Whether the commit is known to have no such file. */
    boolean lacks(String file) {
        return !files.isEmpty() && !has(file);
    }
}
