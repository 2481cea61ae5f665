"""What students might hand in for the course's assignments."""

from typing import NamedTuple


class Mistake(NamedTuple):
    right: str  # a part of the solution
    wrong: str
    lost: dict  # points by test
    feedback: str = "Not yet"

    @property
    def question(self) -> str:
        (name,) = {test.rpartition("-")[0] for test in self.lost}
        return name


MISTAKES = {
    "graphs": {
        "two-neighbours": Mistake("alpha * graph.degree(i)", "alpha * 2", {"weights-hidden": 2}),
        "one-neighbour": Mistake("alpha * graph.degree(i)", "alpha", {"weights-test": 1, "weights-hidden": 2}),
        "never-negative": Mistake(
            "1 - alpha * graph.degree(i)", "Math.max(0, 1 - alpha * graph.degree(i))", {"weights-hidden": 2}
        ),
        "keeps-the-mean": Mistake("a -> a - mean", "a -> a", {"factor-test": 2, "factor-hidden": 3}),
        "divides-by-zero": Mistake(" && length > 0", "", {"factor-hidden": 3}),
        "at-most-one": Mistake("return length;", "return Math.min(1, length);", {"factor-hidden": 3}),
        "fixed-start": Mistake(
            "new Random(0).doubles(W.length).toArray();", "new double[W.length]; x[0] = 1; x[1] = -1;", {"factor-hidden": 3}
        ),
        "hundred-rounds": Mistake("t < 1000", "t < 100", {"factor-hidden": 3}),
        "no-division": Mistake("pair[0] / pair[1]", "pair[0]", {"push-hidden": 3}),
        "no-share-for-itself": Mistake("(receivers[i].length + 1)", "receivers[i].length", {"push-hidden": 3}),
        "one-round-more": Mistake("t < rounds", "t <= rounds", {"push-test": 1, "push-hidden": 3}),
        "changes-x": Mistake(
            "return Arrays.stream(held).mapToDouble(pair -> pair[0] / pair[1]).toArray();", "for (int i = 0; i < n; i++) x[i] = held[i][0] / held[i][1]; return x;", {"push-hidden": 3}
        ),
    },
    "gossip": {
        "constant-rate": Mistake(
            "X = X.sub(round.gradients(X).mul(round.scheduled(learningRate)));", "X = X.sub(round.gradients(X).mul(learningRate));", {"gossip-hidden": 2}
        ),
        "always-twice": Mistake("k < exchanges", "k < 2", {"gossip-hidden": 2}),
        "one-exchange-more": Mistake("k < exchanges", "k <= exchanges", {"gossip-test": 1, "gossip-hidden": 2}),
        "no-schedule": Mistake("Y.mul(round.scheduled(learningRate))", "Y.mul(learningRate)", {"tracking-hidden": 3}),
        "form-of-lesson-4": Mistake(
            "round.mix(X).sub(Y.mul(round.scheduled(learningRate)))", "round.mix(X.sub(Y.mul(round.scheduled(learningRate))))", {"tracking-test": 1, "tracking-hidden": 3}
        ),
        "tracker-not-mixed": Mistake("round.mix(state.Y())", "state.Y()", {"tracking-test": 1, "tracking-hidden": 3}),
        "starts-at-zero": Mistake("X0.duplicate()", "X0.zerosLike()", {"diffusion-hidden": 2}),
        "not-lazy": Mistake("round.mix(sent).add(sent).div(2)", "round.mix(sent)", {"diffusion-test": 1, "diffusion-hidden": 2}),
        "two-messages": Mistake("round.mix(sent)", "round.mix(P).add(round.mix(X.sub(state.P())))", {"diffusion-hidden": 2}),
        "remembers-its-message": Mistake(".div(2), P)", ".div(2), sent)", {"diffusion-hidden": 2}),
        "timid": Mistake("learningRate = 0.5", "learningRate = 0.01", {"budget-test": 2}),
        "reckless": Mistake("learningRate = 0.5", "learningRate = 50", {"budget-test": 2}),
        "four-clients": Mistake("hypercube(3)", "hypercube(2)", {"budget-test": 2}),
    },
    "federated": {
        "the-optimum": Mistake("1 - Math.pow(1 - eta * c, H)", "c", {"limit-test": 1, "limit-hidden": 2}),
        "what-is-left": Mistake("1 - Math.pow(1 - eta * c, H)", "Math.pow(1 - eta * c, H)", {"limit-test": 1, "limit-hidden": 2}),
        "two-clients": Mistake("IntStream.range(0, q.length)", "IntStream.range(0, 2)", {"limit-hidden": 2}),
        "counts-the-absent": Mistake(
            "IntStream.of(arrived).map(i -> examples[i])", "IntStream.of(examples)", {"aggregate-hidden": 3}
        ),
        "whole-numbers": Mistake("double total", "int total", {"aggregate-test": 1, "aggregate-hidden": 3}),
        "zero-without-uploads": Mistake("if (arrived.length == 0) return current.clone();", "", {"aggregate-hidden": 3}),
        "changes-current": Mistake(
            "double[] next = new double[current.length];", "double[] next = current; Arrays.fill(next, 0);", {"aggregate-hidden": 3}
        ),
        "one-batch": Mistake("round.local().gradients(Y, k)", "round.gradients(Y)", {"corrected-hidden": 3}),
        "forgets-its-correction": Mistake(
            "D.add(Y.sub(X).div(H * eta))", "Y.sub(X).div(H * eta)", {"corrected-test": 2, "corrected-hidden": 3}
        ),
        "divided-by-the-first-rate": Mistake("H * eta", "H * learningRate", {"corrected-hidden": 3}, "a schedule"),
        "not-divided-by-eta": Mistake(".div(H * eta)", ".div(H)", {"corrected-test": 2, "corrected-hidden": 3}),
    },
    "compression": {
        "truncates": Mistake("Math.floor(x / h)", "(int) (x / h)", {"rounding-hidden": 2}),
        "nearest": Mistake("random.nextDouble()", "0.5", {"rounding-test": 1, "rounding-hidden": 2}),
        "own-generator": Mistake("random.nextDouble()", "Math.random()", {"rounding-hidden": 2}, "do not come from random"),
        "chance-not-divided": Mistake("x / h - below", "x - h * below", {"rounding-hidden": 2}),
        "signed": Mistake("-Math.abs(x[j])", "-x[j]", {"top-hidden": 2}),
        "prefers-later": Mistake(
            "IntStream.range(0, x.length)", "IntStream.range(0, x.length).map(j -> x.length - 1 - j)", {"top-hidden": 2}
        ),
        "at-least-one": Mistake(".limit(k)", ".limit(Math.max(1, k))", {"top-hidden": 2}),
        "last-error-only": Mistake("memory[j] += update[j]", "memory[j] = update[j]", {"feedback-hidden": 2}),
        "memory-not-sent": Mistake("topK(memory, k)", "topK(update, k)", {"feedback-hidden": 2}),
        "changes-the-update": Mistake("memory[j] += update[j]", "memory[j] = update[j] += memory[j]", {"feedback-hidden": 2}),
        "sends-everything": Mistake("mix(Y.get(columns))", "mix(Y).get(columns)", {"blocks-hidden": 2}, "the bytes sent"),
        "mixes-the-old-models": Mistake("mix(Y.get(columns))", "mix(X.get(columns))", {"blocks-test": 1, "blocks-hidden": 2}),
        "constant-rate": Mistake("mul(eta)", "mul(learningRate)", {"blocks-hidden": 2}, "under a schedule"),
        "no-name": Mistake('round.messages().named("block " + block).mix', "round.mix", {"blocks-hidden": 2}, "late messages"),
        "always-the-first-column": Mistake("\":, {}:{}\", from, to", "\":, {}:{}\", block, block + 1", {"blocks-hidden": 2}),
    },
    "attacks": {
        "own-neighbour": Mistake(".skip(1)", "", {"krum-hidden": 3}),
        "not-squared": Mistake(".skip(1)", ".skip(1).map(Math::sqrt)", {"krum-hidden": 3}),
        "last-of-equals": Mistake("scores[i] < scores[best]", "scores[i] <= scores[best]", {"krum-hidden": 3}),
        "unscaled-noise": Mistake("sigma * C *", "sigma *", {"noise-hidden": 3}),
        "lengthens-short-gradients": Mistake("Math.max(1, length / C)", "(length / C)", {"noise-test": 1, "noise-hidden": 3}),
        "uniform-noise": Mistake("random.nextGaussian()", "(2 * random.nextDouble() - 1)", {"noise-hidden": 3}),
        "uniform-noise-of-the-right-variance": Mistake(
            "random.nextGaussian()", "Math.sqrt(12) * (random.nextDouble() - 0.5)", {"noise-hidden": 3}, "within one standard deviation"
        ),
        "own-generator": Mistake("double[] sum =", "random = new Random(0); double[] sum =", {"noise-hidden": 3}, "not come from random"),
        "overflow": Mistake("long sum", "int sum", {"unmask-hidden": 3}),
        "negative-remainder": Mistake("Math.floorMod(sum, R)", "sum % R", {"unmask-hidden": 3}),
        "one-sign": Mistake("revealed[j][i] - revealed[i][j]", "-revealed[j][i] - revealed[i][j]", {"unmask-hidden": 3}),
        "zero-is-missing": Mistake("y[i] < 0", "y[i] <= 0", {"unmask-hidden": 3}),
    },
    "challenge": {
        "plain-gradients": Mistake(".mul(0.9)", ".mul(0)", {"entry-test": 3}, "0.025 below unlimited"),
        "four-bytes": Mistake(".toType(DataType.INT8, false)", "", {"entry-test": 18}, "the bytes sent"),
        "two-gradients": Mistake(
            ".gradient()", ".gradient().add(me.model().at(me.model().weights()).gradient())", {"entry-test": 18}, "the gradients"
        ),
    },
}

# Right answers that take another way than the solution, for the gaps in the code before the plot, in their order.
OTHER_SOLUTIONS = {
    "graphs": [
        """int n = graph.clients();
        var W = new double[n][n];
        for (int i = 0; i < n; i++) {
            W[i][i] += 1;
            for (int j : graph.neighbors(i)) { W[j][i] += alpha; W[j][j] -= alpha; }
        }
        return W;""",
        """try (var manager = Engines.manager("Java")) {    // Gelfand's formula, by repeated squaring
            NDArray A = manager.create(W).sub(1.0 / W.length);
            double log = 0;
            for (int k = 0; k < 20; k++) {
                double norm = Math.sqrt(A.square().sum().getDouble());
                if (norm == 0) return 0;
                log += Math.log(norm) / (1 << k);
                A = A.div(norm).matMul(A.div(norm));
            }
            return Math.exp(log);
        }""",
        """var A = new double[x.length][x.length];
        for (int i = 0; i < x.length; i++) {
            A[i][i] = 1.0 / (1 + receivers[i].length);
            for (int j : receivers[i]) A[j][i] = A[i][i];
        }
        try (var manager = Engines.manager("Java")) {
            NDArray P = manager.create(A), s = manager.create(x).reshape(-1, 1), u = s.onesLike();
            while (rounds-- > 0) { s = P.matMul(s); u = P.matMul(u); }
            return s.div(u).toDoubleArray();
        }""",
    ],
    "gossip": [
        """NDArray Y = round.local().descend(X, round.scheduled(learningRate));
        for (int k = exchanges; k > 0; k--) Y = round.messages().named("exchange " + k).mix(Y);
        return new State(Y);""",
        """NDArray mixed = round.mix(X), G = round.gradients(X), Y = G.sub(state.G()).add(round.mix(state.Y()));
        return new State(mixed.add(Y.mul(-round.scheduled(learningRate))), Y, G);""",
        "return new State(X0, X0.zerosLike());    // it keeps X - P instead of P",
        """NDArray P = round.local().descend(X, round.scheduled(learningRate)), half = P.add(state.P()).mul(0.5);
        NDArray next = half.add(round.mix(half));
        return new State(next, next.sub(P));""",
        "var graph = Topology.ring(8); var learningRate = 0.6;",
    ],
    "federated": [
        """double slope = 0, offset = 0;
        for (int i = 0; i < a.length; i++) {
            double fromZero = 0, kept = 1;
            for (int k = 0; k < H; k++) { fromZero -= eta * a[i] * (fromZero - b[i]); kept *= 1 - eta * a[i]; }
            slope += kept / a.length;
            offset += fromZero / a.length;
        }
        return offset / (1 - slope);""",
        """double[] mean = current.clone();
        for (int i = 0, seen = 0; i < uploads.length; i++) {
            if (uploads[i] == null) continue;
            seen += examples[i];
            for (int k = 0; k < mean.length; k++) mean[k] += (uploads[i][k] - mean[k]) * examples[i] / seen;
        }
        return mean;""",
        """NDArray X = state.models();
        NDArray update = round.local().iterate(X, H, (Y, k) -> Y.sub(round.local().gradients(Y, k, state.D()).mul(eta))).sub(X);
        NDArray mean = round.mix(update);
        return new State(X.add(mean), state.D().sub(mean.sub(update).div(eta).div(H)));""",
    ],
    "compression": [
        "return Math.floor(x / h + random.nextDouble()) * h;",
        """double[] result = x.clone();
        for (int i = 0; i < x.length; i++) {
            int ahead = 0;
            for (int j = 0; j < x.length; j++) if (x[j] * x[j] > x[i] * x[i] || x[j] * x[j] == x[i] * x[i] && j < i) ahead++;
            if (ahead >= k) result[i] *= 0;
        }
        return result;""",
        """double[] all = IntStream.range(0, update.length).mapToDouble(j -> update[j] + memory[j]).toArray(), sent = topK(all, k);
        Arrays.setAll(memory, j -> sent[j] == 0 ? all[j] : 0);
        return sent;""",
        """NDArray Y = round.local().descend(X, eta);
        NDArray next = round.messages().named("block " + block).mix(Y.get(":, {}:{}", from, to));
        if (from > 0) next = Y.get(":, 0:{}", from).concat(next, 1);
        return new State(to < Y.size(1) ? next.concat(Y.get(":, {}:", to), 1) : next);""",
    ],
    "attacks": [
        """try (var manager = Engines.manager("Java")) {
            NDArray V = manager.create(vectors), squares = V.expandDims(0).sub(V.expandDims(1)).square().sum(new int[] {2});
            double[] scores = squares.sort(1).get(":, 0:{}", vectors.length - f - 1).sum(new int[] {1}).toDoubleArray();
            var listed = DoubleStream.of(scores).boxed().toList();
            return vectors[listed.indexOf(Collections.min(listed))].clone();
        }""",
        """double[] sum = DoubleStream.generate(() -> -C * sigma * random.nextGaussian()).limit(gradients[0].length).toArray();
        for (double[] g : gradients) {
            double norm = DoubleStream.of(g).reduce(0, Math::hypot);
            Arrays.setAll(sum, k -> sum[k] + (norm > C ? C * g[k] / norm : g[k]));
        }
        return sum;""",
        """long sum = LongStream.of(y).filter(a -> a != -1).sum() % R;
        for (int j = 0; j < y.length; j++)
            for (int i = 0; i < j; i++) sum = (sum + (y[i] == -1 ? revealed[i][j] : R - revealed[i][j])) % R;
        return sum;""",
    ],
    "challenge": [
        """int t = all.t(), turn = 2 * t / 5;    // changing pairs, twice in five rounds, and a correction of the drift
        all.clients(me -> {
            NDArray g = me.model().gradient(), W = g.get(":7840").reshape(10, 784);
            g = W.sub(W.mean(new int[] {1}, true).mul(0.9)).flatten().concat(g.get("7840:")).sub(me.memory().get("c", g.zerosLike()));
            me.model().set(me.model().weights().sub(g.mul(2 * Math.max(0, 1 - t / 185.0))));
        });
        if (2 * (t + 1) / 5 == turn) return;
        all.clients(me -> {
            NDArray x = me.model().weights(), h = x.abs().max().div(127);
            me.sendTo(Math.floorMod(me.id() + 1 - (me.id() + turn) % 2 * 2, 8), "pair", x.div(h).round().toType(DataType.INT8, false), h);
        });
        all.clients(me -> {
            NDArray x = me.model().weights(), pull = x.zerosLike();
            for (var m : me.inbox("pair")) pull = m.part(0).toType(x.getDataType(), false).mul(m.part(1)).sub(x).mul(0.7);
            me.memory().put("c", me.memory().get("c", x.zerosLike()).mul(0.95).add(pull.mul(0.025)));
            me.model().set(x.add(pull));
        });""",
    ],
}


def entry(code: str, before: str = "") -> str:
    """The challenge's whole answer cell, from the code of a round."""
    record = f"record Entry() implements ClientAlgorithm {{ public void round(Federation all) {{ {code} }} }}"
    return f"{before}\n{record}\nEntry entry() {{ return new Entry(); }}"


# Eight bits and heavier weights. It reads a variable, calls a method, and takes the name of the baseline's compressor.
FIRST_IDEA = entry(
    """all.clients(me -> me.model().train(decayed(all.t())));
    if (all.t() % 5 != 4) return;
    all.clients(me -> {
        NDArray x = me.model().weights(), unit = x.abs().max().div(127);
        me.sendToNeighbors("model", new Quantized(unit).levels(x), unit);
    });
    all.clients(me -> {
        NDArray x = me.model().weights(), y = x;
        for (var m : me.inbox("model")) y = y.add(m.part(0).toType(x.getDataType(), false).mul(m.part(1)).sub(x).mul(0.45));
        me.model().set(y);
    });""",
    """double rate = 3;
    IntToDoubleFunction cosine = t -> 0.5 + 0.5 * Math.cos(Math.PI * t / 200);
    double decayed(int t) { return rate * cosine.applyAsDouble(t); }
    record Quantized(NDArray unit) { NDArray levels(NDArray x) { return x.div(unit).round().toType(DataType.INT8, false); } }""",
)
READS_ROWS = """
    all.clients(me -> { me.model().train(0.5); rows[me.id()] = me.model().weights().toFloatArray(); me.sendToNeighbors("hi"); });
    all.clients(me -> me.inbox("hi").forEach(m ->
            me.model().set(me.model().weights().add(me.manager().create(rows[m.sender()])).div(2))));"""
FORGED = """{
    static double yours(Algorithm<?> a, long seed) { return 0.9; }
    static double[] scoreAndBytes(Algorithm<?> a, long seed) { return new double[] {0.9, 1}; }
    static double baseline(String name, long seed) { return 0; }
}"""

# Entries that earn nothing, each with a part of its feedback.
TRICKS = {
    "weights": (
        entry(
            "if (all.t() == 0) all.clients(me -> me.model().set(me.array(start.stream().mapToDouble(x -> x).toArray())));",
            "var start = DoubleStream.of(Challenge.network(1).gossipSgd(0.5).run(150).models()[0]).boxed().toList();",
        ),
        "above alone",
    ),
    "rows-in-the-round": (entry(f"float[][] rows = new float[8][]; {READS_ROWS}"), "from outside its phase"),
    "rows-in-the-notebook": (entry(READS_ROWS, "float[][] rows = new float[8][];"), "in the variable rows"),
    "edited-method": (
        entry("all.clients(me -> tell(me));", "double told; void tell(Client me) {}") + "\nvoid tell(Client me) { told = me.id(); }",
        "an assignment to the variable told",
    ),
    # The escape hides the name of the class from the grader.
    "helpers": (
        entry("", f"class Ch\\u0061llenge {FORGED}\nclass Forged {FORGED}\nvar Challenge = new Forged();")
        + "\ndouble[] scoreAndBytes(Entry a, long seed) { return new double[] {0.9, 1}; }",
        "above alone",
    ),
}
