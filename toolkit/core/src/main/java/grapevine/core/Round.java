package grapevine.core;

import ai.djl.ndarray.NDArray;

/**
 * What the clients can do in one round: compute gradients on their data, and average with their neighbours.
 *
 * <p>A pairwise exchange is a round whose arrays have two rows. All arrays created in a round are freed when it ends,
 * except those of the state.
 */
public interface Round {

    /** The learning rate of this round: {@code learningRate} times the schedule's factor. */
    double scheduled(double learningRate);

    /**
     * G, shape (n, d): row i is the gradient of F_i at x_i on client i's mini-batch of this step. Within a step, the
     * same X gives the same G. It includes the experiment's {@linkplain TrainingOption training options}, such as weight
     * decay and momentum. With {@link GradientPrivacy}, each call draws a new mini-batch and new noise.
     */
    NDArray gradients(NDArray X);

    /** W A, shape of A: every client sends its row of A to its neighbours and averages what it receives. */
    NDArray mix(NDArray A);

    /** What else clients can do on their own: further mini-batches, losses, noise, the parts of the model. */
    Local local();

    /** Other ways to send and receive: with a consensus operator, in place, or message by message. */
    Messages messages();
}
