package grapevine.data.io;

import java.util.Optional;
import java.util.function.Supplier;

/** A data set or a model would have to be downloaded, and downloads are switched off or have to be asked for. */
public final class MissingDownload extends IllegalStateException {
    private static final long serialVersionUID = 1;

    private final transient Runnable download;

    /** With a message that names what is missing, and where to put it. */
    public MissingDownload(String message) {
        this(message, null);
    }

    /** The same with what fetches it, for a caller whose user has asked for downloads; null if nothing can. */
    public MissingDownload(String message, Runnable download) {
        super(message);
        this.download = download;
    }

    /** The one among a failure and its causes. */
    public static Optional<MissingDownload> in(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause())
            if (cause instanceof MissingDownload missing) return Optional.of(missing);
        return Optional.empty();
    }

    /**
     * Does the work, and does it once more after fetching what it missed. A model that is named by its checksum is not
     * fetched on first use.
     */
    public static <T> T retryAfterDownload(Supplier<T> work) {
        try {
            return work.get();
        } catch (RuntimeException failure) {
            in(failure).orElseThrow(() -> failure).download();
            return work.get();
        }
    }

    /** Fetches what is missing, or throws this exception again if nothing can. */
    public void download() {
        if (download == null) throw this;
        download.run();
    }
}
