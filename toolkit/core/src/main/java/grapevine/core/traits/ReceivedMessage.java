package grapevine.core.traits;

import java.util.List;

/**
 * A message as it arrived at a client.
 *
 * @param round in which it was sent, from 1
 * @param call which of its round's messages over the link it is, from 0
 * @param weight of the link in W
 * @param fault what happened to it, in a few words; empty if nothing did
 * @param parts the numbers of each of its arrays
 * @param name empty if it has none
 */
public record ReceivedMessage(
        int sender, int round, int call, double weight, String fault, List<double[]> parts, String name) {}
