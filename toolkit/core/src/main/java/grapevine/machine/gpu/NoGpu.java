package grapevine.machine.gpu;

/** What was found instead of a usable GPU, and the remedy: the part of an error after "got". */
final class NoGpu extends RuntimeException {
    private static final long serialVersionUID = 1;

    NoGpu(String got) {
        super(got);
    }

    NoGpu(String got, Throwable cause) {
        super(got, cause);
    }
}
