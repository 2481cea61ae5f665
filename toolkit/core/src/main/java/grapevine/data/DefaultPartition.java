package grapevine.data;

import grapevine.data.io.Memory;
import java.util.List;

/** The partition of a source that does not choose one. */
final class DefaultPartition {
    private DefaultPartition() {}

    /** A shipped source says if its data name clients, so that typing an experiment reads and downloads nothing. */
    @SuppressWarnings("ReferenceEquality")
    static Partition of(Source source) {
        Partition inner = source instanceof Derived derived ? derived.source().partition() : new Iid();
        if (source.getClass().getProtectionDomain() == Source.class.getProtectionDomain() || !(inner instanceof Iid))
            return inner;
        return Memory.recall(List.of(DefaultPartition.class, source), () -> isFirstToNameClients(source))
                ? new ByClient()
                : inner;
    }

    private static boolean isFirstToNameClients(Source source) {
        return namesClients(source) && !(source instanceof Derived derived && namesClients(derived.source()));
    }

    private static boolean namesClients(Source source) {
        if (source instanceof TextSource texts && texts.texts().classes().size() == 1) // which are no data set yet
        return !texts.texts().clients().isEmpty();
        Dataset data = source.load();
        return data != null && !data.clients().isEmpty();
    }
}
