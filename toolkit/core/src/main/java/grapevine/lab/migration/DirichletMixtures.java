package grapevine.lab.migration;

import com.google.gson.JsonObject;
import grapevine.base.stored.Persistent;
import grapevine.data.Dirichlet;
import grapevine.data.DirichletSizes;
import grapevine.data.Imbalance;
import grapevine.data.Partition;
import grapevine.data.SizeRatio;
import grapevine.data.sampling.Pools;
import grapevine.lab.setup.FromData;
import grapevine.lab.setup.Setup;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;
import org.apache.commons.rng.UniformRandomProvider;
import org.apache.commons.rng.sampling.distribution.DirichletSampler;

/**
 * The label skew of release 0.1, in which each client draws its own mixture of classes. The clients take examples in
 * turns, and others once a class has run out.
 *
 * @param alpha the concentration of each mixture, > 0
 */
@Persistent(value = "saved runs, pictures and job files", name = "grapevine.data.DirichletMixtures")
record DirichletMixtures(double alpha) implements Partition {
    private static final double ONE_CLASS = 1e-3;
    private static final double ALL_EQUAL = 1e12;

    /** The client sizes of release 0.1, with the concentration beta > 0. */
    record Sizes(double beta) implements Imbalance {

        @Override
        public double[] shares(int clients, RandomGenerator random) {
            return mixture(beta, clients, random);
        }
    }

    /** Settings whose label skew and sizes are of this kind if those of a saved run are, since nobody can type them. */
    static Setup asTyped(Setup typed, JsonObject run) {
        if (!(typed.learning() instanceof FromData from)) return typed;
        String saved = String.valueOf(run.getAsJsonObject("chosen").get("learning"));
        Setup setup = typed;
        if (from.partition() instanceof Dirichlet skew && saved.contains("\"DirichletMixtures\""))
            setup = setup.with(FromData::partition).to(new DirichletMixtures(skew.alpha()));
        if (!saved.contains("\"DirichletMixtures.Sizes\"")) return setup;
        if (from.imbalance() instanceof SizeRatio sizes)
            return setup.with(FromData::imbalance).to(new Sizes(sizes.beta()));
        return from.imbalance() instanceof DirichletSizes sizes
                ? setup.with(FromData::imbalance).to(new Sizes(sizes.beta()))
                : setup;
    }

    @Override
    public List<int[]> split(int[] labels, int[] sizes, RandomGenerator random) {
        Pools pools = new Pools(labels, random);
        int classes = Pools.classes(labels);
        List<int[]> clients = new ArrayList<>();
        List<double[]> mixtures = new ArrayList<>();
        for (int size : sizes) {
            clients.add(new int[size]);
            mixtures.add(mixture(alpha, classes, random));
        }
        int turns = Arrays.stream(sizes).max().orElseThrow();
        for (int turn = 0; turn < turns; turn++)
            for (int i = 0; i < sizes.length; i++)
                if (turn < sizes[i]) clients.get(i)[turn] = pools.take(draw(mixtures.get(i), pools, random));
        return clients;
    }

    private static double[] mixture(double alpha, int categories, RandomGenerator random) {
        double[] shares = new double[categories];
        if (categories == 1 || alpha >= ALL_EQUAL) Arrays.fill(shares, 1.0 / categories);
        else if (alpha < ONE_CLASS) shares[random.nextInt(categories)] = 1;
        else {
            UniformRandomProvider uniform = random::nextLong;
            shares = DirichletSampler.symmetric(uniform, categories, alpha).sample();
        }
        return shares;
    }

    /** A class with examples left: by the mixture or, if all its classes ran out, by the number left. */
    private static int draw(double[] mixture, Pools pools, RandomGenerator random) {
        double[] mass = new double[mixture.length];
        Arrays.setAll(mass, c -> pools.left(c) > 0 ? mixture[c] : 0);
        if (Arrays.stream(mass).sum() == 0) Arrays.setAll(mass, pools::left);
        double rest = random.nextDouble() * Arrays.stream(mass).sum();
        int drawn = -1;
        for (int c = 0; c < mass.length && rest >= 0; c++)
            if (mass[c] > 0) {
                drawn = c;
                rest -= mass[c];
            }
        return drawn;
    }
}
