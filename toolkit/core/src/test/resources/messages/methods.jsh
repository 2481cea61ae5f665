// Published methods as a user writes them, after the cells of docs/how-to/own-messages.md.

// DAC (Listo Zec et al. 2022): clients pull from peers whose models fit their data. Without its two-step estimates.
record Dac(double learningRate, int peers, double tau) implements Algorithm<Dac.State> {
    record State(NDArray models, NDArray similar) implements Algorithm.State {}
    public State init(NDArray X) { return new State(X, X.getManager().zeros(new Shape(X.size(0), X.size(0)))); }
    public State step(State s, Round round) {
        NDArray X = s.models(), sum = X;
        int n = (int) X.size(0);
        float[] S = s.similar().toFloatArray();
        var inboxes = round.messages().named("model").pull(i -> {   // from softmax(tau S), by Gumbel noise
            double[] key = IntStream.range(0, n)
                    .mapToDouble(j -> Math.log(round.local().random(i).nextExponential()) - tau * S[i * n + j]).toArray();
            return round.messages().inNeighbors(i).stream().sorted(Comparator.comparingDouble(j -> key[j])).limit(peers).toList();
        }, (j, i) -> new NDList(X.get(j)));
        for (int k = 0; k < peers; k++) {
            NDList theirs = new NDList();
            for (var inbox : inboxes) theirs.add(k < inbox.size() ? inbox.get(k).parts().head() : X.get(theirs.size()));
            NDArray Y = NDArrays.stack(theirs);
            float[] loss = round.local().losses(Y).toFloatArray();
            for (int i = 0; i < n; i++)
                if (k < inboxes.get(i).size()) S[i * n + inboxes.get(i).get(k).sender()] = 1 / loss[i];
            sum = sum.add(Y);
        }
        return new State(round.local().descend(sum.div(peers + 1), learningRate), X.getManager().create(S, new Shape(n, n)));
    }
}

// DisPFL (Dai et al. 2022): sparse models, averaged where they overlap. Client i keeps (i % 5 + 1) / 5 of the weights.
record DisPfl(double learningRate) implements Algorithm<DisPfl.State> {
    record State(NDArray models, NDArray masks) implements Algorithm.State {}
    NDArray top(NDArray scores, double share) {
        NDArray kept = scores.getManager().arange((float) scores.size(0)).mod(5).add(1).mul(share * scores.size(1) / 5);
        return scores.neg().argSort(1).argSort(1).lt(kept.reshape(-1, 1)).toType(DataType.FLOAT32, false);
    }
    public State init(NDArray X) { return new State(X.mul(top(X.abs(), 1)), top(X.abs(), 1)); }
    public State step(State s, Round round) {
        NDArray X = s.models(), M = s.masks();
        var inboxes = round.messages().named("sparse", MessageKind.MODEL, MessageKind.COUNTER)
                .send((i, j) -> new NDList(X.get(i).booleanMask(M.get(i).gt(0)), M.get(i).gt(0)));
        NDList means = new NDList();
        for (var inbox : inboxes) {
            NDArray sum = X.get(means.size()), count = M.get(means.size());
            for (var message : inbox) {
                NDArray mask = message.parts().get(1).toType(DataType.FLOAT32, false);
                NDArray places = mask.cumSum(0).sub(1).maximum(0).toType(DataType.INT64, false);
                sum = sum.add(message.parts().head().gather(places, 0).mul(mask));
                count = count.add(mask);
            }
            means.add(sum.div(count.maximum(1)));
        }
        NDArray mean = NDArrays.stack(means).mul(M), G = round.gradients(mean), Y = mean.sub(G.mul(M).mul(learningRate));
        NDArray next = top(G.abs().add(top(Y.abs().add(M), 0.9).mul(1e6)), 1);   // prune a tenth, and regrow it
        return new State(Y.mul(next), next);
    }
}

// Decor (Allouah et al. 2024): the ends of an edge add opposite noise, from a seed whose halves they exchange once.
record Decor(double learningRate, double paired) implements Algorithm<Decor.State> {
    record State(NDArray models, NDArray halves, NDArray seeds, NDArray noise) implements Algorithm.State {}
    public State init(NDArray X) {
        NDArray Z = X.getManager().zeros(new Shape(X.size(0), X.size(0)));
        return new State(X, Z, Z, X.zerosLike());
    }
    public State step(State s, Round round) {
        NDArray X = s.models();
        int n = (int) X.size(0), d = (int) X.size(1), t = round.local().t();
        NDArray halves = t == 0 ? round.local().gaussian(s.halves()) : s.halves();
        float[] seeds = s.seeds().toFloatArray(), noise = new float[n * d];
        var inboxes = round.messages().named("seed", MessageKind.COUNTER).send((i, j) -> t == 0 ? new NDList(halves.get(i, j)) : null);
        for (int i = 0; i < n; i++) {
            for (var m : inboxes.get(i)) seeds[i * n + m.sender()] = m.parts().head().getFloat() + halves.getFloat(i, m.sender());
            for (int j = 0; j < n; j++) {
                var shared = new SplittableRandom(Double.doubleToLongBits(seeds[i * n + j]) + t);
                for (int k = 0; k < d && seeds[i * n + j] != 0; k++) noise[i * d + k] += (i < j ? paired : -paired) * shared.nextGaussian();
            }
        }
        NDArray V = X.getManager().create(noise, X.getShape());
        return new State(round.mix(X.sub(round.gradients(X).add(V).mul(learningRate))), halves,
                X.getManager().create(seeds, new Shape(n, n)), V);
    }
}

Experiment small(Topology graph) { return Experiment.on(graph).data(new Digits(400, 100, 0)).model("softmax").batch(8); }

// Dropped messages are counted, and absent clients send none.
void costs(Experiment e, int rounds, long messages, long bytes) {
    for (double q : new double[] {0, 0.3}) {
        Run run = e.channel(c -> c.drop(q)).run(rounds);
        assertEquals(messages, run.history().last().messages());
        assertEquals(bytes, run.history().last().bytes());
        assertTrue(run.value("loss") < run.history().rows().get(0).mean("loss"));
    }
    assertTrue(e.channel(c -> c.drop(0.3)).availability(a -> a.churn(0.3)).run(rounds).history().last().bytes() < bytes);
}

{
    long d = 7850;
    costs(small(Topology.ring(8)).algorithm(new TokenGossip(0.03, 3)), 30, 80, 80 * 4 * d);
    assertEquals(25, small(Topology.ring(8)).algorithm(new TokenGossip(0.03, 1)).asynchronous().run(25).history().last().messages());
    for (double q : new double[] {0, 0.3}) {  // of 800 requests of one byte, those that arrive are answered
        Run dac = small(Topology.complete(20)).algorithm(new Dac(0.03, 2, 30)).channel(c -> c.drop(q)).run(20);
        long answers = dac.history().last().messages() - 800;
        assertEquals(800 * (1 - q), answers, 3 * Math.sqrt(800 * q * (1 - q)));
        assertEquals(800 + answers * 4 * d, dac.history().last().bytes());
        assertTrue(dac.value("loss") < dac.history().rows().get(0).mean("loss"));
    }
    costs(small(Topology.ring(5)).algorithm(new DisPfl(0.03)), 10, 100, 100 * (4 * d * 3 / 5 + d));

    Run decor = small(Topology.ring(4)).algorithm(new Decor(0.03, 1)).channel(c -> c.staleness(2)).run(5);
    assertEquals(8 * 4 + 5 * 8 * 4 * d, decor.history().last().bytes());
    assertNotEquals(0, decor.state("noise")[0][0]);
    assertEquals(0, Arrays.stream(decor.state("noise")).mapToDouble(row -> row[0]).sum(), 1e-6);

    var timed = small(Topology.federated(6, 3)).localSteps(2).timing(t -> t.link(new ExponentialTime(1)))
            .channel(c -> c.drop(0.3).compress(new TopK(0.1)).bandwidth(1e4));
    Measurement own = timed.algorithm(new Served(0.03)).run(5).history().last();
    Measurement shipped = timed.algorithm(new FedAvg(0.03)).run(5).history().last();
    assertEquals(shipped.bytes(), own.bytes());
    assertEquals(shipped.time(), own.time());
    assertEquals(shipped.mean("loss"), own.mean("loss"), 1e-3);
}
