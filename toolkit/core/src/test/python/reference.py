"""Independent NumPy reference of the algorithms, written from the papers' equations, client by client.

Writes one CSV per algorithm next to this folder, in resources/grapevine/algorithms: one line per
(round, client) with the client's model. The task is a quadratic over star(4) with Metropolis weights, for push-sum
over the one-way links LINKS with column-stochastic weights:
F_i(x) = 1/2 sum_k a_ik (x_k - c_ik)^2, start at zero. Run again after a change of the equations:
    python3 reference.py

Gossip Langevin runs on ring(4) with clients of SAMPLES examples. Who meets is read from GossipLangevin-meetings.csv,
which GossipLangevinReferenceTest holds to the seed. All that is drawn at random is read from Noise.csv,
JustOneByte-directions.csv and Fzoos-features.csv, which DrawsTest holds to theirs.
"""
import csv
import itertools
import math
import pathlib

import numpy as np

OUT = pathlib.Path(__file__).parent.parent / "resources" / "grapevine" / "algorithms"
N, D, ROUNDS = 4, 3, 30
A = np.array([[1.0, 0.5, 2.0], [0.3, 1.5, 1.0], [2.0, 1.0, 0.1], [0.7, 0.2, 1.2]])
C = np.array([[1.0, -1.0, 0.5], [2.0, 0.0, -0.5], [-1.0, 1.5, 3.0], [0.2, -2.0, 1.0]])
LINKS = [(0, 1), (1, 2), (2, 3), (3, 0), (0, 2), (3, 1)]  # from, to
NEIGHBOURS = {0: [1, 2, 3], 1: [0], 2: [0], 3: [0]}
RING = {0: [1, 3], 1: [0, 2], 2: [1, 3], 3: [0, 2]}
SAMPLES = [3, 1, 4, 2]


def metropolis():
    w = np.zeros((N, N))
    for i in range(N):
        for j in NEIGHBOURS[i]:
            w[i, j] = 1 / (1 + max(len(NEIGHBOURS[i]), len(NEIGHBOURS[j])))
        w[i, i] = 1 - w[i].sum()
    return w


W = metropolis()


def grad(i, x):
    return A[i] * (x - C[i])


def average(i, rows):
    return sum(W[i, j] * rows[j] for j in range(N))


def gossip_sgd(eta=0.1):
    x = [np.zeros(D) for _ in range(N)]
    for _ in range(ROUNDS):
        half = [x[i] - eta * grad(i, x[i]) for i in range(N)]
        x = [average(i, half) for i in range(N)]
        yield x


def combine_then_adapt(eta=0.1):
    x = [np.zeros(D) for _ in range(N)]
    for _ in range(ROUNDS):
        psi = [average(i, x) for i in range(N)]
        x = [psi[i] - eta * grad(i, psi[i]) for i in range(N)]
        yield x


def simultaneous(eta=0.1):
    x = [np.zeros(D) for _ in range(N)]
    for _ in range(ROUNDS):
        x = [average(i, x) - eta * grad(i, x[i]) for i in range(N)]
        yield x


def gradient_tracking(eta=0.1):
    x = [np.zeros(D) for _ in range(N)]
    y = [grad(i, x[i]) for i in range(N)]
    for _ in range(ROUNDS):
        moved = [x[i] - eta * y[i] for i in range(N)]
        new = [average(i, moved) for i in range(N)]
        yield new
        y = [average(i, y) + grad(i, new[i]) - grad(i, x[i]) for i in range(N)]
        x = new


def d2(eta=0.1, lazy=True):
    """As the paper writes it, without the half step; if lazy, with (I + W) / 2 for W."""
    old, x = None, [np.zeros(D) for _ in range(N)]
    for _ in range(ROUNDS):
        z = [x[i] - eta * grad(i, x[i]) for i in range(N)]
        if old is not None:
            z = [z[i] + x[i] - old[i] + eta * grad(i, old[i]) for i in range(N)]
        old, x = x, [(z[i] + average(i, z)) / 2 if lazy else average(i, z) for i in range(N)]
        yield x


def quasi_global_momentum(eta=0.1, beta=0.9, mu=0.9, steps=3):
    x = [np.zeros(D) for _ in range(N)]
    m = [np.zeros(D) for _ in range(N)]
    for _ in range(ROUNDS):
        half = x
        for _ in range(steps):
            half = [half[i] - eta * (beta * m[i] + grad(i, half[i])) for i in range(N)]
        new = [average(i, half) for i in range(N)]
        m = [mu * m[i] + (1 - mu) * (x[i] - new[i]) / (steps * eta) for i in range(N)]
        x = new
        yield x


def push_sum(eta=0.1):
    shares = [1 + sum(1 for source, _ in LINKS if source == j) for j in range(N)]
    x = [np.zeros(D) for _ in range(N)]
    w = [1.0] * N
    for _ in range(ROUNDS):
        z = [x[i] / w[i] for i in range(N)]
        sent_x = [(x[i] - eta * grad(i, z[i])) / shares[i] for i in range(N)]
        sent_w = [w[i] / shares[i] for i in range(N)]
        x, w = list(sent_x), list(sent_w)  # what each keeps for itself
        for source, target in LINKS:
            x[target] = x[target] + sent_x[source]
            w[target] = w[target] + sent_w[source]
        yield [x[i] / w[i] for i in range(N)]


def nonlinear_gossip(p=0.75, gamma=0.2, at_half_step=True, eta=0.1):
    """Algorithm 1; its body's equation 8 evaluates phi where the round begins."""
    x = [np.zeros(D) for _ in range(N)]
    for _ in range(ROUNDS):
        half = [x[i] - eta * grad(i, x[i]) for i in range(N)]
        at = half if at_half_step else x
        new = []
        for i in range(N):
            pull = np.zeros(D)
            for j in NEIGHBOURS[i]:
                for k in range(D):
                    z = at[j][k] - at[i][k]
                    if z != 0:
                        pull[k] += W[i, j] * math.copysign(abs(z) ** (2 * p - 1), z)
            new.append(half[i] + gamma * pull)
        x = new
        yield x


def euclidean_adam(eta=0.01, b1=0.9, b2=0.999, eps=1e-8):
    x = [np.zeros(D) for _ in range(N)]
    m = [np.zeros(D) for _ in range(N)]
    v = [np.zeros(D) for _ in range(N)]
    for t in range(1, ROUNDS + 1):
        half = []
        for i in range(N):
            g = grad(i, x[i])
            m[i] = b1 * m[i] + (1 - b1) * g
            v[i] = b2 * v[i] + (1 - b2) * g * g
            half.append(x[i] - eta * (m[i] / (1 - b1**t)) / (np.sqrt(v[i] / (1 - b2**t)) + eps))
        x = [sum(W[i, j] * half[j] for j in range(N)) for i in range(N)]
        yield x


def barycenter(geometry, i, m, s2):
    w = W[i]
    if geometry == "forward":
        return sum(w[j] * m[j] for j in range(N)), sum(w[j] * s2[j] for j in range(N))
    if geometry == "reverse":
        precision = sum(w[j] / s2[j] for j in range(N))
        return sum(w[j] * m[j] / s2[j] for j in range(N)) / precision, 1 / precision
    if geometry == "wasserstein":
        return sum(w[j] * m[j] for j in range(N)), sum(w[j] * np.sqrt(s2[j]) for j in range(N)) ** 2
    return sum(w[j] * m[j] for j in range(N)), s2[i]


def kl_adam(geometry="forward", momentum=False, order="adapt", eta=0.01, b1=0.9, b2=0.999, eps=1e-8, prior=1.0):
    total = float(N)  # one sample per client
    delta = 1 / (total * prior)
    m = [np.zeros(D) for _ in range(N)]
    h = [np.zeros(D) for _ in range(N)]
    vhat = [np.zeros(D) for _ in range(N)]

    def combine(m, h, vhat):
        s2 = [1 / (total * (np.sqrt(vhat[i]) + eps) + 1 / prior) for i in range(N)]
        bars = [barycenter(geometry, i, m, s2) for i in range(N)]
        back = [np.maximum((1 / within - 1 / prior) / total - eps, 0) ** 2 for _, within in bars]
        return [mbar for mbar, _ in bars], [average(i, h) for i in range(N)] if momentum else h, back

    for t in range(1, ROUNDS + 1):
        at = m
        if order != "adapt":
            m, h, vhat = combine(m, h, vhat)
        g = [grad(i, (m if order == "combine" else at)[i]) for i in range(N)]
        h = [b1 * h[i] + (1 - b1) * g[i] for i in range(N)]
        v = [b2 * vhat[i] * (1 - b2 ** (t - 1)) + (1 - b2) * g[i] ** 2 for i in range(N)]
        vhat = [v[i] / (1 - b2**t) for i in range(N)]
        u = [(h[i] / (1 - b1**t) + delta * m[i]) / (np.sqrt(vhat[i]) + eps + delta) for i in range(N)]
        m = [m[i] - eta * np.clip(u[i], -10, 10) for i in range(N)]
        if order == "adapt":
            m, h, vhat = combine(m, h, vhat)
        yield m


def kl_adam_literal(eta=0.01, b1=0.9, b2=0.999, eps=1e-8, prior=1.0, start=1e-2, least=1e-6):
    mu = [np.array([np.zeros(D), np.zeros(D) + start]) for _ in range(N)]
    f = [np.zeros((2, D)) for _ in range(N)]
    q = [np.zeros((2, D)) for _ in range(N)]
    share = 1 / N
    for t in range(1, ROUNDS + 1):
        new = []
        for i in range(N):
            m, s2 = mu[i][0], mu[i][1] - mu[i][0] ** 2
            th = np.array([m / s2, -1 / (2 * s2)])
            th0 = np.array([np.zeros(D), np.zeros(D) - 1 / (2 * prior)])
            by_mean, by_variance = -grad(i, m), 0.5 * -(grad(i, m) ** 2)
            data = np.array([by_mean - 2 * m * by_variance, by_variance])
            g = share * (th0 - th) + data
            f[i] = b1 * f[i] + (1 - b1) * g
            q[i] = b2 * q[i] + (1 - b2) * g * g
            bar = sum(W[i, j] * mu[j] for j in range(N))
            up = bar + eta * (f[i] / (1 - b1**t)) / (np.sqrt(q[i] / (1 - b2**t)) + eps)
            up[1] = np.maximum(up[1], up[0] ** 2 + least)
            new.append(up)
        mu = new
        yield [u[0] for u in mu]


def dfedsam(eta=0.1, rho=0.05, gossip_steps=2):
    x = [np.zeros(D) for _ in range(N)]
    for _ in range(ROUNDS):
        half = []
        for i in range(N):
            g = grad(i, x[i])
            half.append(x[i] - eta * grad(i, x[i] + rho * g / np.linalg.norm(g)))
        for _ in range(gossip_steps):
            half = [average(i, half) for i in range(N)]
        x = half
        yield x


STEPS = 3  # local steps around a server


def fedprox(eta=0.1, mu=0.5):
    x = np.zeros(D)
    for _ in range(ROUNDS):
        sent = []
        for i in range(N):
            y = x
            for _ in range(STEPS):
                y = y - eta * (grad(i, y) + mu * (y - x))
            sent.append(y)
        x = sum(sent) / N
        yield [x] * N


def scaffold(eta=0.1):
    x, c = np.zeros(D), np.zeros(D)
    own = [np.zeros(D) for _ in range(N)]
    for _ in range(ROUNDS):
        sent, new = [], []
        for i in range(N):
            y = x
            for _ in range(STEPS):
                y = y - eta * (grad(i, y) - own[i] + c)
            sent.append(y)
            new.append(own[i] - c + (x - y) / (STEPS * eta))
        c = c + sum(new[i] - own[i] for i in range(N)) / N
        own, x = new, sum(sent) / N
        yield [x] * N


def fedspeed(eta=0.1, lam=0.3, rho=0.05):
    x = np.zeros(D)
    held = [np.zeros(D) for _ in range(N)]
    for _ in range(ROUNDS):
        sent = []
        for i in range(N):
            y = x
            for _ in range(STEPS):
                g = grad(i, y)
                worst = grad(i, y + rho * g / np.linalg.norm(g))
                y = y - eta * (worst + lam * (y - x + held[i]))
            sent.append(y)
            held[i] = held[i] + y - x
        x = sum(sent) / N + sum(held) / N
        yield [x] * N


def back(i, t):
    """Client i works for 1, 0.733, 0.467, 0.2 units of time, and the server averages each 0.2."""
    return (t + 1) % math.ceil((1 - 0.8 * i / 3) / 0.2 - 1e-9) == 0


def fedfix(eta=0.1):
    x = np.zeros(D)
    sent, since = [x] * N, [0] * N
    for t in range(ROUNDS):
        change = np.zeros(D)
        for i in range(N):
            if back(i, t):
                y = sent[i]
                for _ in range(STEPS):
                    y = y - eta * grad(i, y)
                change = change + (t + 1 - since[i]) * (y - sent[i]) / N
        x = x + change
        for i in range(N):
            if back(i, t):
                sent[i], since[i] = x, t + 1
        yield [x] * N


def fedau(eta=0.1):
    x = np.zeros(D)
    gaps, since = [[] for _ in range(N)], [0] * N
    for t in range(ROUNDS):
        change = np.zeros(D)
        for i in range(N):
            if back(i, t):
                y = x
                for _ in range(STEPS):
                    y = y - eta * grad(i, y)
                change = change + (sum(gaps[i]) / len(gaps[i]) if gaps[i] else 1) * (y - x) / N
                gaps[i].append(t + 1 - since[i])
                since[i] = t + 1
        x = x + change
        yield [x] * N


def read(name):
    with open(OUT / (name + ".csv"), newline="") as file:
        return list(csv.DictReader(file))


def drawn(name):
    """The last D columns of each row, by its first ones."""
    table = {}
    for row in read(name):
        cells = list(row.values())
        table[tuple(int(cell) for cell in cells[:-D])] = np.array([float(cell) for cell in cells[-D:]])
    return table


def noise():
    return drawn("Noise")  # by client, steps before the round, and draw


SHORT = 8  # rounds of STEPS local steps for which there is noise


def loss(i, x):
    return 0.5 * sum(A[i] * (x - C[i]) ** 2)


def fedamd(eta=0.1, anchors=0.4):
    """Whether a client is an anchor is drawn from two Gaussian numbers a, b: exp(-(a^2 + b^2) / 2) is uniform."""
    xi = noise()
    x = np.zeros(D)
    v = [np.zeros(D) for _ in range(N)]
    for t in range(SHORT):
        mean, moves = sum(v) / N, []
        for i in range(N):
            if not back(i, t):
                continue
            a, b = xi[i, STEPS * t, 0][0], xi[i, STEPS * t, 1][0]
            if t == 0 or math.exp(-(a**2 + b**2) / 2) < anchors:
                v[i] = grad(i, x)
                continue
            y, before, g = x, x, mean
            for _ in range(STEPS):
                g = g + grad(i, y) - grad(i, before)
                before, y = y, y - eta * g
            moves.append(y - x)
        if moves:
            x = x + sum(moves) / len(moves)
        yield [x] * N


def spes(eta=0.1):
    """x_0 is shared, client 0 trains the expert x_1, client 2 the expert x_2, and the others none."""
    x = np.zeros(D)
    for _ in range(ROUNDS):
        stepped = [x - eta * grad(i, x) for i in range(N)]
        x = np.array([sum(own[0] for own in stepped) / N, stepped[0][1], stepped[2][2]])
        yield [x] * N


def variance_corrected(eta=0.1, e=1e-4):
    x = [np.zeros(D) for _ in range(N)]
    for _ in range(ROUNDS):
        half = [x[i] - eta * grad(i, x[i]) for i in range(N)]
        x = [average(i, half) for i in range(N)]
        for i in range(N):
            wanted = sum(W[i, j] * np.var(half[j]) for j in range(N))
            middle = np.mean(x[i])
            x[i] = middle + (x[i] - middle) * math.sqrt((wanted + e) / (np.var(x[i]) + e))
        yield x


def fedzo(eta=0.1, mu=0.1, directions=2):
    xi = noise()
    x = [np.zeros(D) for _ in range(N)]
    for t in range(SHORT):
        y = list(x)
        for i in range(N):
            for k in range(STEPS):
                us = [xi[i, STEPS * t, k * directions + s] for s in range(directions)]
                y[i] = y[i] - eta * sum((loss(i, y[i] + mu * u) - loss(i, y[i])) / mu * u for u in us) / directions
        x = [average(i, y) for i in range(N)]
        yield x


def just_one_byte(eta=0.1, eps=0.01, directions=2):
    x, z = np.zeros(D), drawn("JustOneByte-directions")  # by round, client and direction
    for t in range(SHORT):
        step = np.zeros(D)
        for i in range(N):
            for s in range(directions):
                u = z[t, i, s]
                p = (loss(i, x + eps * u) - loss(i, x - eps * u)) / (2 * eps)
                power = min(max(round(8 * math.log(abs(p))), -63), 63)  # a sign and seven bits
                step = step + math.copysign(math.exp(power / 8), p) * u
        x = x - eta * step / (N * directions)
        yield [x] * N


def fzoos(eta=0.1, memory=12, nearby=0.3, ridge=1e-6):
    """The least of |Phi w - (y - mean of y)|^2 + ridge |w|^2, by the singular values of Phi."""
    xi, features = noise(), read("Fzoos-features")
    b = np.array([float(row["b"]) for row in features])
    omega = np.array([[float(row["omega%d" % k]) for k in range(D)] for row in features])
    scale = math.sqrt(2 / len(b))

    def fit(asked):
        newest = asked[-memory:]
        phi = np.array([scale * np.cos(omega @ x + b) for x, _ in newest])
        y = np.array([value for _, value in newest])
        u, s, v = np.linalg.svd(phi, full_matrices=False)
        return v.T @ (s / (s**2 + ridge) * (u.T @ (y - y.mean())))

    def slope(w, x):
        return -scale * omega.T @ (w * np.sin(omega @ x + b))

    x = [np.zeros(D) for _ in range(N)]
    asked = [[] for _ in range(N)]
    sent = common = [np.zeros(len(b)) for _ in range(N)]
    for t in range(SHORT):
        y, w = list(x), list(sent)
        for i in range(N):
            draw = 0
            for k in range(STEPS + 1):
                asked[i].append((y[i], loss(i, y[i])))
                for _ in range(D if t == k == 0 else 1):
                    near = y[i] + nearby * xi[i, STEPS * t, draw]
                    asked[i].append((near, loss(i, near)))
                    draw += 1
                w[i] = fit(asked[i])
                if k < STEPS:
                    others = slope(common[i], y[i]) - slope(sent[i], y[i])
                    y[i] = y[i] - eta * (slope(w[i], y[i]) + others / (k + 1))
        x, sent, common = [average(i, y) for i in range(N)], w, [average(i, w) for i in range(N)]
        yield x


WIDTHS = [2, 4, 3, 1]  # of a network's layers


def layers(x):
    """Weights and biases by turns, as views of the model."""
    parts, at = [], 0
    for inputs, units in zip(WIDTHS, WIDTHS[1:]):
        parts.append(x[at : at + units * inputs].reshape(units, inputs))
        parts.append(x[at + units * inputs : at + units * inputs + units])
        at += units * inputs + units
    return parts


def matched(own, other, examples):
    """The other network, its hidden units in the order that correlates best with one's own, of all orders."""
    other = other.copy()
    mine, theirs = layers(own), layers(other)
    a = b = examples
    for k in range(0, len(mine) - 2, 2):
        a = np.maximum(a @ mine[k].T + mine[k + 1], 0)
        b = np.maximum(b @ theirs[k].T + theirs[k + 1], 0)
        units = range(len(mine[k + 1]))
        alike = np.corrcoef(a.T, b.T)[: len(units), len(units) :]
        best = max(itertools.permutations(units), key=lambda order: sum(alike[u, order[u]] for u in units))
        order = list(best)
        theirs[k][:], theirs[k + 1][:], theirs[k + 2][:] = theirs[k][order], theirs[k + 1][order], theirs[k + 2][:, order]
        b = b[:, order]
    return other


def dimat(eta=0.1):
    """Clients that start at networks of their own, each with the loss 1/2 |x|^2 and seven examples."""
    x = [0.5 + np.sin((i + 1.0) * np.arange(1, 32) ** 2) for i in range(N)]
    examples = [np.array([[(3 * e + i) % 7 - 3, (5 * e + i * i) % 7 - 3] for e in range(7)]) / 2 for i in range(N)]
    for _ in range(3):
        half = [x[i] - eta * x[i] for i in range(N)]
        x = [
            (half[i] + sum(matched(half[i], half[j], examples[i]) for j in NEIGHBOURS[i])) / (len(NEIGHBOURS[i]) + 1)
            for i in range(N)
        ]
        yield x


def local_steps(i, w, alpha, count, done, xi, prior):
    """Unadjusted Langevin on n U_i, the noise xi ~ N(0, n I); done: how often client i did this before."""
    for s in range(count):
        slope = SAMPLES[i] * grad(i, w) + w / (N * prior)
        w = w - alpha * N * slope + math.sqrt(2 * alpha) * (math.sqrt(N) * xi[i, done, s])
    return w


def gossip_langevin(steps, a=0.02, decay=0.55, beta=0.3, prior=2.5):
    xi = noise()
    w = [np.zeros(D) for _ in range(N)]
    tau = [0] * N
    for row in read("GossipLangevin-meetings"):
        i, j = int(row["one"]), int(row["other"])
        w[i], w[j] = w[i] - beta * (w[i] - w[j]), w[j] - beta * (w[j] - w[i])
        alpha = a / (min(tau[i], tau[j]) + 1) ** decay
        for k in (i, j):
            w[k] = local_steps(k, w[k], alpha * (np.mean(steps) / steps[k]), steps[k], tau[k], xi, prior)
            tau[k] += 1
        yield list(w)


def gossip_langevin_together(steps, a=0.02, decay=0.55, beta=0.3, prior=2.5):
    """Every client goes 2 beta of the way to the mean of itself and its two neighbours on the ring."""
    xi = noise()
    w = [np.zeros(D) for _ in range(N)]
    for t in range(15):
        mean = [(w[i] + w[RING[i][0]] + w[RING[i][1]]) / 3 for i in range(N)]
        near = [w[i] + 2 * beta * (mean[i] - w[i]) for i in range(N)]
        w = [local_steps(i, near[i], a / (t + 1) ** decay, steps[i], t, xi, prior) for i in range(N)]
        yield w


def descend(i, y, eta, steps=STEPS):
    for _ in range(steps):
        y = y - eta * grad(i, y)
    return y


def local_only(eta=0.1):
    x = [np.zeros(D) for _ in range(N)]
    for _ in range(ROUNDS):
        x = [descend(i, x[i], eta) for i in range(N)]
        yield x


def fedavg(eta=0.1, rate=1.0, beta=0.0, takes_part=lambda i, t: True):
    """With the sign of an optimizer's gradient: the server's model minus the clients'."""
    x, v = np.zeros(D), np.zeros(D)
    for t in range(ROUNDS):
        v = beta * v + np.mean([x - descend(i, x, eta) for i in range(N) if takes_part(i, t)], axis=0)
        x = x - rate * v
        yield [x] * N


def fedadam(eta=0.1, rate=0.05, b1=0.9, b2=0.99, tau=1e-3):
    x, m, v = np.zeros(D), np.zeros(D), np.zeros(D)
    for _ in range(ROUNDS):
        delta = sum(descend(i, x, eta) - x for i in range(N)) / N
        m = b1 * m + (1 - b1) * delta
        v = b2 * v + (1 - b2) * delta**2
        x = x + rate * m / (np.sqrt(v) + tau)
        yield [x] * N


def diloco(eta=0.02, decay=0.1, b1=0.9, b2=0.95, eps=1e-8, rate=0.7, beta=0.9):
    x, buffer = np.zeros(D), np.zeros(D)
    m, v, k = np.zeros((N, D)), np.zeros((N, D)), [0] * N
    for t in range(ROUNDS):
        outer = []
        for i in (i for i in range(N) if back(i, t)):
            y = x
            for _ in range(STEPS):
                g = grad(i, y)
                k[i] += 1
                m[i] = b1 * m[i] + (1 - b1) * g
                v[i] = b2 * v[i] + (1 - b2) * g * g
                y = y - eta * (decay * y + m[i] / (1 - b1 ** k[i]) / (np.sqrt(v[i] / (1 - b2 ** k[i])) + eps))
            outer.append(x - y)
        g = np.mean(outer, axis=0)
        buffer = beta * buffer + g
        x = x - rate * (g + beta * buffer)
        yield [x] * N


def fednova(eta=0.1):
    """Client i has SAMPLES[i] examples, and takes one step on each."""
    x, p = np.zeros(D), np.array(SAMPLES) / sum(SAMPLES)
    for _ in range(ROUNDS):
        normalised = [(x - descend(i, x, eta, SAMPLES[i])) / (eta * SAMPLES[i]) for i in range(N)]
        x = x - (p @ SAMPLES) * eta * sum(p[i] * normalised[i] for i in range(N))
        yield [x] * N


def relaysum(eta=0.1):
    """On a chain, and without messages: client i averages the models of all j, each |i - j| - 1 rounds old."""
    x, past = [np.zeros(D) for _ in range(N)], []
    for t in range(ROUNDS):
        past.append([descend(i, x[i], eta) for i in range(N)])
        made = [[t - max(0, abs(i - j) - 1) for j in range(N)] for i in range(N)]
        x = [np.mean([past[made[i][j]][j] for j in range(N) if made[i][j] >= 0], axis=0) for i in range(N)]
        yield x


def top_two(v):
    return np.where(np.arange(D) == np.argmin(abs(v)), 0, v)


def two_bits(v):
    levels = np.linspace(v.min(), v.max(), 4)
    return np.array([levels[np.argmin(abs(levels - number))] for number in v])


def choco_sgd(compress, gamma, eta=0.1):
    x, copy = [np.zeros(D) for _ in range(N)], [np.zeros(D) for _ in range(N)]
    for _ in range(ROUNDS):
        half = [x[i] - eta * grad(i, x[i]) for i in range(N)]
        copy = [copy[i] + compress(half[i] - copy[i]) for i in range(N)]
        x = [half[i] + gamma * sum(W[i, j] * (copy[j] - copy[i]) for j in NEIGHBOURS[i]) for i in range(N)]
        yield x


def one_peer_exponential(eta=0.1):
    x = [np.zeros(D) for _ in range(N)]
    for t in range(ROUNDS):
        half = np.array([x[i] - eta * grad(i, x[i]) for i in range(N)])
        x = (half + np.roll(half, 2 ** (t % 2), axis=0)) / 2
        yield x


def write(name, run):
    OUT.mkdir(parents=True, exist_ok=True)
    with open(OUT / (name + ".csv"), "w", newline="") as file:
        out = csv.writer(file, lineterminator="\n")
        for t, x in enumerate(run, 1):
            if t == 1:
                out.writerow(["round", "client"] + ["x%d" % k for k in range(len(x[0]))])
            for i in range(N):
                assert all(math.isfinite(value) for value in x[i])
                out.writerow([t, i] + [repr(float(value)) for value in x[i]])


if __name__ == "__main__":
    write("GossipSgd", gossip_sgd())
    write("GossipSgd-combine", combine_then_adapt())
    write("GossipSgd-simultaneous", simultaneous())
    write("GradientTracking", gradient_tracking())
    write("D2", d2())
    write("D2-published", d2(lazy=False))
    write("QuasiGlobalMomentum", quasi_global_momentum())
    write("PushSum", push_sum())
    write("NonlinearGossip", nonlinear_gossip())
    write("NonlinearGossip-sign", nonlinear_gossip(0.5, 0.05))
    write("NonlinearGossip-cubic", nonlinear_gossip(2, 0.3))
    write("NonlinearGossip-simultaneous", nonlinear_gossip(0.6, 0.1, at_half_step=False))
    write("EuclideanAdam", euclidean_adam())
    write("KlAdam", kl_adam())
    write("KlAdam-reverse", kl_adam("reverse"))
    write("KlAdam-wasserstein", kl_adam("wasserstein"))
    write("KlAdam-euclidean", kl_adam("euclidean"))
    write("KlAdam-momentum", kl_adam(momentum=True))
    write("KlAdam-combine", kl_adam(order="combine"))
    write("KlAdam-simultaneous", kl_adam(order="simultaneous"))
    write("KlAdamLiteral", kl_adam_literal())
    write("DFedSam", dfedsam())
    write("FedProx", fedprox())
    write("Scaffold", scaffold())
    write("FedSpeed", fedspeed())
    write("FedFix", fedfix())
    write("FedAu", fedau())
    write("FedAmd", fedamd())
    write("Spes", spes())
    write("VarianceCorrected", variance_corrected())
    write("FedZo", fedzo())
    write("JustOneByte", just_one_byte())
    write("Fzoos", fzoos())
    write("Dimat", dimat())
    write("LocalOnly", local_only())
    write("FedAvg", fedavg())
    write("FedAvg-rate", fedavg(rate=1.5))
    write("FedAvg-momentum", fedavg(rate=0.8, beta=0.9, takes_part=back))
    write("FedAvg-adam", fedadam())
    write("DiLoCo", diloco())
    write("FedNova", fednova())
    write("RelaySum", relaysum())
    write("Choco-top", choco_sgd(top_two, 0.4))
    write("Choco-bits", choco_sgd(two_bits, 0.8))
    write("OnePeerExponential", one_peer_exponential())
    write("GossipLangevin", gossip_langevin([1] * N))
    write("GossipLangevin-three", gossip_langevin([3] * N))
    write("GossipLangevin-own", gossip_langevin([1, 2, 3, 2]))
    write("GossipLangevin-together", gossip_langevin_together([3] * N))
