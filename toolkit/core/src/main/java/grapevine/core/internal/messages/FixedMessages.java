package grapevine.core.internal.messages;

/**
 * An algorithm that sends the same messages in every exchange, and computes the gradients that it declares. The duration
 * of a pairwise exchange then follows without its step, so the step can wait for the end of the exchange, and count the
 * exchanges in the order in which they end. The shipped algorithms need that to give their released results.
 *
 * <p>It sends one model, unless a method with {@link StatesMessages} says otherwise.
 */
public interface FixedMessages {}
