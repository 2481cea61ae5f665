/**
 * Carries messages through one pipeline, and remembers those that are in transit.
 *
 * <p>A {@code MessageSpec} gives a message's name, kinds and reference. The round's {@code Exchange} sends it through
 * five stages: {@code MessageEncoder} or {@code AnswerEncoder} compresses it, {@code Forgery} replaces the attackers'
 * rows, {@code Traffic} counts it, {@code Delivery} drops or delays it, and {@code Mixer} merges it by its {@code
 * MessageRules}. A message to all neighbours is {@code DenseRows}, and messages to chosen receivers are {@code
 * Envelopes}.
 *
 * <p>Read first: {@link grapevine.simulation.network.Pipeline}.
 */
package grapevine.simulation.network;
