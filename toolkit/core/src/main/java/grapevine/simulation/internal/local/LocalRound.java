package grapevine.simulation.internal.local;

/**
 * What the local steps of one round share.
 *
 * @param clients the active clients, in the order of the rows
 * @param counts how many steps each takes
 * @param directions what becomes of their gradients
 * @param requests what the algorithm has asked for so far
 * @param privacy draws their batches and makes their gradients; null if these are not private
 * @param memory what an algorithm in phases writes
 */
@SuppressWarnings("ArrayRecordComponent") // never compared or changed
public record LocalRound(
        int[] clients,
        StepCounts counts,
        Directions directions,
        Requests requests,
        PrivateGradients privacy,
        ClientMemory.Changes memory) {}
