package grapevine.simulation.clients;

import grapevine.core.Batch;
import grapevine.simulation.local.Batches;
import grapevine.simulation.plan.TrainingSettings;

/**
 * The next mini-batch of one network in a round. The first H are those of the matrix form. Each further H, and those after
 * a change of the batch size or of H, are a pass with an order of its own.
 */
final class BatchCursor {
    private int pass = -1, place, steps, size;

    Batch next(RoundClient client, TrainingSettings options) {
        int H = options.steps(client.id, client.samples());
        if (place == steps || H != steps || options.batch() != size) {
            pass++;
            place = 0;
            steps = H;
            size = options.batch();
        }
        Batches batches = client.round.run().batches(options);
        synchronized (batches) { // several tests of one client may run at once
            return batches.at(new int[] {client.id}, new long[] {client.rounds * H + place++}, pass);
        }
    }
}
