package grapevine.kernel;

import eu.maveniverse.maven.mima.context.Context;
import eu.maveniverse.maven.mima.context.ContextOverrides;
import eu.maveniverse.maven.mima.context.Runtimes;
import grapevine.kernel.internal.maven.DownloadMonitor;
import grapevine.kernel.internal.maven.Proxies;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import org.eclipse.aether.DefaultRepositorySystemSession;
import org.eclipse.aether.RepositorySystemSession;
import org.eclipse.aether.artifact.Artifact;
import org.eclipse.aether.artifact.DefaultArtifact;
import org.eclipse.aether.collection.CollectRequest;
import org.eclipse.aether.graph.Dependency;
import org.eclipse.aether.repository.MirrorSelector;
import org.eclipse.aether.repository.RemoteRepository;
import org.eclipse.aether.resolution.ArtifactResult;
import org.eclipse.aether.resolution.DependencyRequest;
import org.eclipse.aether.resolution.DependencyResolutionException;
import org.eclipse.aether.transfer.ArtifactNotFoundException;
import org.eclipse.aether.transfer.ArtifactTransferException;
import org.eclipse.aether.transfer.ChecksumFailureException;
import org.eclipse.aether.util.repository.DefaultMirrorSelector;

/** Resolves artifacts with the settings of the user's Maven; {@link Artifacts} loads it in a separate class loader. */
public final class MavenResolver implements BiFunction<List<String>, List<String>, Map<String, Path>> {

    /** Creates the resolver; the kernel calls this by reflection. */
    public MavenResolver() {}

    /**
     * Resolves artifacts and their dependencies.
     *
     * @param coordinates the artifacts
     * @param repositories URLs of more repositories
     * @return the jars by {@code group:artifact:classifier}
     */
    @Override
    public Map<String, Path> apply(List<String> coordinates, List<String> repositories) {
        DownloadMonitor monitor = new DownloadMonitor();
        return monitor.await(() -> resolve(coordinates, repositories, monitor));
    }

    private static Map<String, Path> resolve(
            List<String> coordinates, List<String> repositories, DownloadMonitor monitor) {
        ContextOverrides.Builder settings =
                ContextOverrides.create().withUserSettings(true).checksumPolicy(ContextOverrides.ChecksumPolicy.FAIL);
        // Maven records a file's origin in a form that this resolver does not know, and so it would not use that file
        // offline.
        settings.configProperties(Map.of("aether.enhancedLocalRepository.trackingFilename", "_grapevine.repositories"));
        if (Boolean.getBoolean("grapevine.maven.offline")) settings.offline(true); // for the command doctor
        try (Context context = Runtimes.INSTANCE.getRuntime().create(settings.build())) {
            RepositorySystemSession session =
                    Proxies.add(monitor.watch(withoutPlainHttp(context.repositorySystemSession())));
            List<RemoteRepository> searched = searched(context, session, repositories);
            CollectRequest request = new CollectRequest();
            request.setRepositories(searched);
            for (String c : coordinates) request.addDependency(new Dependency(new DefaultArtifact(c), "runtime"));
            try {
                return jars(context.repositorySystem()
                        .resolveDependencies(session, new DependencyRequest(request, null))
                        .getArtifactResults());
            } catch (DependencyResolutionException e) {
                throw new IllegalArgumentException(explanation(e, coordinates, searched) + byHand(e, session), e);
            }
        }
    }

    /** Blocks plain-http repositories named in POMs, as Maven does; mirrors in the user's settings take precedence. */
    private static RepositorySystemSession withoutPlainHttp(RepositorySystemSession session) {
        MirrorSelector chosen = session.getMirrorSelector();
        MirrorSelector blocked = new DefaultMirrorSelector()
                .add("http-blocker", "http://0.0.0.0/", "default", false, true, "external:http:*", "*");
        return new DefaultRepositorySystemSession(session).setMirrorSelector(repository -> {
            RemoteRepository mirror = chosen.getMirror(repository);
            return mirror != null ? mirror : blocked.getMirror(repository);
        });
    }

    private static List<RemoteRepository> searched(
            Context context, RepositorySystemSession session, List<String> urls) {
        List<RemoteRepository> more = new ArrayList<>();
        for (String url : urls) more.add(new RemoteRepository.Builder(id(url), "default", url).build());
        List<RemoteRepository> all = new ArrayList<>(context.remoteRepositories());
        all.addAll(context.repositorySystem().newResolutionRepositories(session, more));
        return all.stream().map(Proxies::add).toList();
    }

    /** An id made from the URL: Maven remembers repositories by their ids. */
    private static String id(String url) {
        return "repository-" + Integer.toHexString(url.hashCode());
    }

    private static Map<String, Path> jars(List<ArtifactResult> results) {
        Map<String, Path> jars = new LinkedHashMap<>();
        for (ArtifactResult result : results) {
            Artifact artifact = result.getArtifact();
            if (!artifact.getExtension().equals("jar")) continue;
            String id = artifact.getGroupId() + ":" + artifact.getArtifactId() + ":" + artifact.getClassifier();
            jars.put(id, artifact.getFile().toPath());
        }
        return jars;
    }

    private static String explanation(
            DependencyResolutionException e, List<String> coordinates, List<RemoteRepository> searched) {
        Optional<String> changed = changed(e);
        if (changed.isPresent()) return changed.get();
        String asked = String.join(" ", coordinates);
        List<String> urls = searched.stream().map(RemoteRepository::getUrl).toList();
        String reason = root(e).getMessage();
        List<String> missing = missing(e);
        if (missing.isEmpty())
            return "%maven needs repositories that answer, got for " + asked + ": " + reason
                    + "; without a network, only artifacts in the local repository can be used";
        return "%maven needs artifacts that exist, got " + asked + "; not found: " + String.join(", ", missing) + " in "
                + String.join(", ", urls);
    }

    /** Where to put the file that a repository did not deliver; empty for other problems. */
    private static String byHand(Throwable e, RepositorySystemSession session) {
        if (e == null || e instanceof ArtifactNotFoundException || changed(e).isPresent()) return "";
        if (!(e instanceof ArtifactTransferException failed)) return byHand(e.getCause(), session);
        if (failed.getRepository() == null || failed.getRepository().isBlocked()) return "";
        String path = session.getLocalRepositoryManager().getPathForLocalArtifact(failed.getArtifact());
        return "\nTo do it by hand, fetch " + failed.getRepository().getUrl().replaceFirst("/?$", "/") + path + " into "
                + session.getLocalRepository()
                        .getBasedir()
                        .toPath()
                        .resolve(path)
                        .getParent()
                + (path.endsWith(".pom") ? ", and the jar beside it" : "");
    }

    /** The message for a wrong or missing checksum, if that is the problem. */
    private static Optional<String> changed(Throwable e) {
        if (e == null) return Optional.empty();
        if (!(e instanceof ArtifactTransferException transfer && e.getCause() instanceof ChecksumFailureException sum))
            return changed(e.getCause());
        return Optional.of("%maven needs artifacts whose checksum is right, got " + transfer.getArtifact() + " from "
                + transfer.getRepository().getUrl()
                + (sum.getExpected().isEmpty() ? ", which publishes none" : ", damaged or changed on its way")
                + "; try again, or name another repository with --repo URL");
    }

    /** The artifacts that no repository has; none if there was any other problem. */
    private static List<String> missing(DependencyResolutionException e) {
        List<String> missing = new ArrayList<>();
        if (e.getResult() == null) return missing;
        for (ArtifactResult result : e.getResult().getArtifactResults()) {
            if (result.isResolved()) continue;
            boolean absent = !result.getExceptions().isEmpty()
                    && result.getExceptions().stream().allMatch(ArtifactNotFoundException.class::isInstance);
            if (!absent) return List.of();
            missing.add(result.getRequest().getArtifact().toString());
        }
        return missing;
    }

    private static Throwable root(Throwable e) {
        return e.getCause() == null ? e : root(e.getCause());
    }
}
