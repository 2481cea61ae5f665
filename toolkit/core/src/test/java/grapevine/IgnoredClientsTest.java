package grapevine;

import static grapevine.fixtures.StandardError.linesOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.data.ByClient;
import grapevine.data.Dataset;
import grapevine.data.Derived;
import grapevine.data.Digits;
import grapevine.data.Iid;
import grapevine.data.Partition;
import grapevine.data.Source;
import grapevine.data.Standardised;
import grapevine.data.TextSource;
import grapevine.data.Texts;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The note on a user's source whose data name their clients, while the source chooses no partition. */
class IgnoredClientsTest {
    private static final Experiment TWO = Experiment.complete(2).model("softmax");
    private static final List<String> NOTE =
            List.of("letters names 2 clients, but its examples are split at random. To keep these clients, let the"
                    + " method partition() of Letters return new ByClient(); new Iid() there ends this note.");

    record Letters(boolean named) implements TextSource {
        @Override
        public Texts texts() {
            List<Texts.Example> train = IntStream.range(0, 8)
                    .mapToObj(k -> new Texts.Example("letter number " + k, k % 2, named ? k / 4 : -1))
                    .toList();
            List<Texts.Example> test = List.of(new Texts.Example("Dear Madam", 0), new Texts.Example("Hi all", 1));
            List<String> clients = named ? List.of("office", "home") : List.of();
            return new Texts("letters", List.of("formal", "casual"), clients, train, test);
        }
    }

    /** Like a table without a column of clients, it chooses a partition although it names none. */
    record Unnamed() implements TextSource {
        @Override
        public Texts texts() {
            return new Letters(false).texts();
        }

        @Override
        public Partition partition() {
            return new Iid();
        }
    }

    record Chosen(Partition partition) implements TextSource {
        @Override
        public Texts texts() {
            return new Letters(true).texts();
        }
    }

    /** Gives the examples of another source to two sites in turn. */
    interface Sites extends Derived {
        @Override
        default Dataset change(Dataset all) {
            int[] sites = IntStream.range(0, all.train().size()).map(k -> k % 2).toArray();
            return all.with(all.train().of(sites), all.test()).clients(List.of("north", "south"));
        }
    }

    record Undecided(Source source) implements Sites {}

    record Decided(Source source, Partition partition) implements Sites {}

    @Test
    void theNoteNamesTheSourceThatAddsTheClientsAndEndsIfThatOneChooses() {
        for (Source plain : List.of(new Digits(40, 20, 0), new Unnamed())) {
            Source undecided = new Standardised(new Undecided(plain));
            List<String> said = notes(() -> TWO.data(undecided).run(1).close());
            assertEquals(1, said.size());
            assertTrue(said.get(0).contains("partition() of Undecided "), said.get(0));
            Source decided = new Standardised(new Decided(plain, new Iid()));
            assertEquals(List.of(), notes(() -> TWO.data(decided).run(1).close()));
        }
    }

    @Test
    void aRunSaysItOnceAndASweepToo() {
        Experiment letters = TWO.data(new Letters(true));
        assertEquals(NOTE, notes(() -> letters.run(1).run(1).close()));
        assertEquals(NOTE, notes(() -> Sweep.of(letters)
                .algorithm("SGD", e -> e.gossipSgd())
                .algorithm("Adam", e -> e.klAdam())
                .run(1)));
    }

    @Test
    void aSourceMadeFromItSaysItToo() {
        Source standardised = new Standardised(new Letters(true));
        assertEquals(NOTE, notes(() -> TWO.data(standardised).run(1).close()));
    }

    @Test
    void nothingIsSaidIfSomebodyHasChosenOrNoClientIsNamed() {
        Experiment letters = TWO.data(new Letters(true));
        for (Experiment quiet : List.of(
                TWO.data(new Letters(false)),
                TWO.data(new Chosen(new ByClient())),
                TWO.data(new Chosen(new Iid())),
                letters.partition(new ByClient()),
                letters.dirichlet(1),
                letters.centralized()))
            assertEquals(List.of(), notes(() -> quiet.run(1).close()));
    }

    private static List<String> notes(Runnable action) {
        return linesOf(action).stream()
                .filter(line -> line.contains("split at random"))
                .toList();
    }
}
