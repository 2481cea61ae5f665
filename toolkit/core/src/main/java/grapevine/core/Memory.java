package grapevine.core;

import ai.djl.ndarray.NDArray;

/**
 * Arrays and numbers that a client or the server keeps by name. A name takes space only once it is written. Arrays go in
 * and out as copies, and {@code run.state(name)} shows them.
 *
 * <pre>{@code me.memory().put("momentum", me.memory().get("momentum", g.zerosLike()).mul(0.9).add(g));}</pre>
 *
 * <p>{@code run.state("c")} has a row for each client, with NaN where nothing was written. The other names there are
 * like {@code server.c}, {@code link.c} for what a client keeps about another, {@code network.personal}, and {@code
 * server.network} for the server's model.
 */
public interface Memory {

    /**
     * The array with this name.
     *
     * @throws IllegalArgumentException if there is none
     */
    NDArray get(String name);

    /** The array with this name, or {@code initial} if there is none. */
    default NDArray get(String name, NDArray initial) {
        return has(name) ? get(name) : initial;
    }

    /** The number with this name, or {@code initial} if there is none. */
    double get(String name, double initial);

    /** Keeps a copy of an array of any shape and type. */
    void put(String name, NDArray value);

    /** Keeps a number. */
    void put(String name, double value);

    /** Whether something is kept under this name. */
    boolean has(String name);

    /** Frees what is kept under this name, if anything is. */
    void remove(String name);
}
