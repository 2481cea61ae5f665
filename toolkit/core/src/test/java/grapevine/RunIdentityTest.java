package grapevine;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.algorithms.KlAdam;
import grapevine.attacks.SignFlip;
import grapevine.base.Records;
import grapevine.channel.Choco;
import grapevine.channel.ConstantTime;
import grapevine.channel.TopK;
import grapevine.consensus.TrimmedMean;
import grapevine.data.Digits;
import grapevine.data.HeldOut;
import grapevine.fixtures.ForgedRuns;
import grapevine.graph.Topology;
import grapevine.lab.setup.Setup;
import grapevine.lab.store.RunIdentity;
import grapevine.schedules.CosineDecay;
import grapevine.tasks.NormalisedMlp;
import grapevine.training.Momentum;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The settings are found by reflection, so a new one is tested without being named here. */
class RunIdentityTest {
    private static final Experiment FULL = Experiment.complete(6)
            .data(new Digits(60, 20, 0))
            .dirichlet(0.5)
            .imbalance(0.5)
            .model(new NormalisedMlp(10, 8, 4))
            .algorithm(new KlAdam())
            .consensus(new TrimmedMean(1))
            .attack(1, new SignFlip())
            .channel(c -> c.drop(0.1).compress(new Choco(new TopK(0.5), 0.3)))
            .availability(a -> a.churn(0.1).crash(5, 2))
            .timing(t -> t.compute(new ConstantTime(1)).link(new ConstantTime(2)))
            .trainWith(new Momentum(0.5))
            .schedule(new CosineDecay(100))
            .draws(1, 2, 3)
            .evaluateEvery(5)
            .evaluateOn(10)
            .engine("PyTorch")
            .checkpointEvery(10, Path.of("long.run"));

    private static String key(Object setup) {
        return RunIdentity.key((Setup) setup, "", "").name();
    }

    @Test
    void everySettingButThatOfCheckpointsChangesTheKey() {
        Map<String, Object> changed = changes(FULL.setup());
        Set<String> ignored = changed.keySet().stream()
                .filter(path -> key(changed.get(path)).equals(key(FULL.setup())))
                .collect(Collectors.toCollection(TreeSet::new));
        assertEquals(Set.of(".checkpointEvery.rounds"), ignored);
        assertTrue(
                changed.size() > 50 && changed.containsKey(".learning.model.block.units"),
                changed.keySet().toString());
        assertEquals(
                changed.size(),
                changed.values().stream().map(RunIdentityTest::key).distinct().count());
    }

    @Test
    void aRunWhoseHeldOutShareWasRoundedUpGoesOnWithItsExamples(@TempDir Path folder) throws IOException {
        Experiment ring = Experiment.ring(3).model("softmax").batch(4);
        Experiment eightHeldOut = ring.data(new HeldOut(new Digits(100, 10, 0), 0.075, 0));
        eightHeldOut.run(2).save(folder.resolve("run"));
        Path earlier = ForgedRuns.replaced(folder.resolve("run"), "\"share\":0.075", "\"share\":0.07");
        Experiment typed = ring.data(new HeldOut(new Digits(100, 10, 0), 0.07, 0));
        for (Run resumed : List.of(Run.resume(earlier), typed.resume(earlier)))
            assertArrayEquals(eightHeldOut.run(4).models(), resumed.run(2).models());
    }

    /** Copies of a value in which one number, flag or choice is another, by the path to it. */
    private static Map<String, Object> changes(Object value) {
        Map<String, Object> all = new TreeMap<>();
        if (value instanceof Record made && !(made instanceof Topology))
            Records.components(made)
                    .forEach((name, part) -> changes(part).forEach((path, other) -> accepted(made, name, other)
                            .forEach(copy -> all.put("." + name + path, copy))));
        else if (value instanceof List<?> list && !list.isEmpty())
            changes(list.get(0)).forEach((path, other) -> {
                List<Object> copy = new ArrayList<>(list);
                copy.set(0, other);
                all.put(path, copy);
            });
        else if (value instanceof Integer number) all.put("", number + 1);
        else if (value instanceof Long number) all.put("", number + 1);
        else if (value instanceof Double number) all.put("", Double.isFinite(number) ? number + 0.0009765625 : 1000.0);
        else if (value instanceof Boolean flag) all.put("", !flag);
        else if (value instanceof Enum<?> choice) {
            Object[] choices = choice.getDeclaringClass().getEnumConstants();
            all.put("", choices[choice == choices[0] ? choices.length - 1 : 0]);
        }
        return all;
    }

    private static Stream<Record> accepted(Record made, String name, Object value) {
        try {
            return Stream.of(Records.with(made, name, value));
        } catch (IllegalArgumentException refused) { // no experiment has it
            return Stream.empty();
        }
    }
}
