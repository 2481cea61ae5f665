package grapevine.simulation.local;

import grapevine.simulation.links.RoundOutcome;

/**
 * What the local steps of one round share.
 *
 * @param outcome what happens in the round
 * @param clients the active clients, in the order of the rows
 * @param counts how many steps each takes
 * @param directions what becomes of their gradients
 * @param requests what the algorithm has asked for so far
 * @param privacy draws their batches and makes their gradients; null if these are not private
 * @param memory what an algorithm in phases writes
 * @param watcher is shown the steps
 */
@SuppressWarnings("ArrayRecordComponent") // never compared or changed
public record LocalRound(
        RoundOutcome outcome,
        int[] clients,
        StepCounts counts,
        Directions directions,
        Requests requests,
        PrivateGradients privacy,
        ClientMemory.Changes memory,
        StepWatcher watcher) {}
