package grapevine.core.traits;

/** A task whose clients may have different architectures, so that the columns of X mean something else in each row. */
public interface MixedArchitectures {

    boolean architecturesDiffer();

    static boolean in(Object task) {
        return task instanceof MixedArchitectures mixed && mixed.architecturesDiffer();
    }

    /** Refuses a call that has no meaning if the architectures of a task differ. */
    static void refuse(Object task, String call, String remedy) {
        if (in(task)) throw refusal(call, remedy);
    }

    static IllegalArgumentException refusal(String call, String remedy) {
        return new IllegalArgumentException(
                call + " needs clients with one architecture, got different ones; " + remedy);
    }
}
