package grapevine.kernel.internal.maven;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.eclipse.aether.ConfigurationProperties;
import org.eclipse.aether.DefaultRepositorySystemSession;
import org.eclipse.aether.RepositorySystemSession;
import org.eclipse.aether.transfer.AbstractTransferListener;
import org.eclipse.aether.transfer.ArtifactNotFoundException;
import org.eclipse.aether.transfer.MetadataNotFoundException;
import org.eclipse.aether.transfer.TransferCancelledException;
import org.eclipse.aether.transfer.TransferEvent;
import org.eclipse.aether.transfer.TransferResource;

/**
 * Shows the progress of one resolution, and gives it up after an interrupt or a long silence.
 *
 * <p>Maven's own timeout counts anew for each file, checksum and repository, and its sockets ignore interrupts. So the
 * resolution has a thread of its own. One that was given up ends at its next byte or timeout, and shares no lock with
 * later ones.
 */
public final class DownloadMonitor extends AbstractTransferListener {
    private static final String TIMEOUT = "GRAPEVINE_MAVEN_TIMEOUT";
    private static final long LOOK_MILLIS = 100, REPORT_MILLIS = 5000, KILOBYTE = 1000, MEGABYTE = 1_000_000;

    private final int limitMillis = 1000 * limitSeconds();
    private final Map<TransferResource, Long> received = new LinkedHashMap<>(); // bytes of the unfinished files
    private long silentMillis, unreportedMillis;
    private boolean givenUp;

    private static int limitSeconds() {
        String chosen = System.getProperty(TIMEOUT, System.getenv().getOrDefault(TIMEOUT, ""));
        if (chosen.isEmpty()) return 60;
        if (!chosen.matches("[1-9]\\d{0,4}"))
            throw new IllegalArgumentException(
                    TIMEOUT + " needs 1 to 99999 seconds, got " + chosen + "; without it, the limit is 60");
        return Integer.parseInt(chosen);
    }

    /** The session, whose transfers this monitor sees. */
    public RepositorySystemSession watch(RepositorySystemSession session) {
        return new DefaultRepositorySystemSession(session)
                .setTransferListener(this)
                .setConfigProperty(ConfigurationProperties.REQUEST_TIMEOUT, limitMillis + 60_000);
    }

    /**
     * Waits for a resolution whose session is watched.
     *
     * @throws IllegalArgumentException if the repositories are silent for too long
     * @throws CancellationException if this thread is interrupted, which it then stays
     */
    public <T> T await(Supplier<T> resolution) {
        FutureTask<T> task = new FutureTask<>(resolution::get);
        Thread.ofPlatform().daemon().name("maven").start(task);
        try {
            return result(task);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("the download was interrupted");
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException failed) throw failed;
            if (e.getCause() instanceof Error failed) throw failed;
            throw new IllegalStateException("Bug: " + e.getCause(), e);
        } finally {
            synchronized (this) {
                givenUp = true;
            }
        }
    }

    private <T> T result(FutureTask<T> task) throws InterruptedException, ExecutionException {
        while (true) {
            try {
                return task.get(LOOK_MILLIS, MILLISECONDS);
            } catch (TimeoutException unfinished) {
                look();
            }
        }
    }

    /** Counts looks instead of reading the clock, so that a process that was suspended does not blame the repository. */
    private synchronized void look() {
        if (received.isEmpty()) return;
        silentMillis += LOOK_MILLIS;
        unreportedMillis += LOOK_MILLIS;
        TransferResource file = received.keySet().iterator().next();
        String name = file.getResourceName().replaceFirst(".*/", "");
        if (silentMillis >= limitMillis)
            throw new IllegalArgumentException("%maven needs repositories that answer, got nothing for "
                    + limitMillis / 1000 + " s while fetching " + name + " from "
                    + file.getRepositoryUrl().replaceFirst("//[^/]*@", "//")
                    + "; check the network and try again, or allow more seconds with " + TIMEOUT);
        if (unreportedMillis < Math.min(REPORT_MILLIS, limitMillis / 2)) return;
        unreportedMillis = 0;
        System.out.println("fetching " + name + ": " + size(received.get(file))
                + (file.getContentLength() < 0 ? "" : " of " + size(file.getContentLength()))
                + (silentMillis < REPORT_MILLIS ? "" : ", no answer for " + silentMillis / 1000 + " s"));
    }

    private static String size(long bytes) {
        return bytes < 10 * MEGABYTE ? bytes / KILOBYTE + " kB" : bytes / MEGABYTE + " MB";
    }

    @Override
    public synchronized void transferInitiated(TransferEvent event) throws TransferCancelledException {
        if (givenUp) throw new TransferCancelledException();
        received.put(event.getResource(), event.getTransferredBytes());
    }

    @Override
    public synchronized void transferProgressed(TransferEvent event) throws TransferCancelledException {
        transferInitiated(event);
        silentMillis = 0;
    }

    @Override
    public synchronized void transferSucceeded(TransferEvent event) {
        received.remove(event.getResource());
        silentMillis = 0;
    }

    @Override
    public synchronized void transferFailed(TransferEvent event) {
        received.remove(event.getResource());
        Exception why = event.getException();
        if (why instanceof ArtifactNotFoundException || why instanceof MetadataNotFoundException) silentMillis = 0;
    }
}
