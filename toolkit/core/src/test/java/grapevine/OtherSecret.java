package grapevine;

import grapevine.base.NoiseSecret;
import java.nio.file.Path;
import java.util.function.Supplier;

/** Does something as another user, whose secret is in another file. */
final class OtherSecret {
    private OtherSecret() {}

    static <T> T in(Path file, Supplier<T> work) {
        System.setProperty(NoiseSecret.PROPERTY, file.toString());
        try {
            return work.get();
        } finally {
            System.clearProperty(NoiseSecret.PROPERTY);
        }
    }
}
