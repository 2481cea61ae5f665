package grapevine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import grapevine.data.Dataset;
import grapevine.data.Derived;
import grapevine.data.Iid;
import grapevine.data.Partition;
import grapevine.data.Source;
import grapevine.data.Standardised;
import grapevine.data.TextSource;
import grapevine.data.Texts;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A user's source whose data name their clients keeps them, unless somebody chooses a partition. */
class OwnClientsTest {
    private static final Experiment TWO = Experiment.complete(2).model("softmax");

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

    private static List<List<Integer>> shares(Experiment experiment) {
        return experiment.partition().stream()
                .map(rows -> IntStream.of(rows).sorted().boxed().toList())
                .toList();
    }

    @Test
    void namedClientsStayClientsAlsoInASourceThatIsMadeOfThem() {
        for (Source source : List.of(new Letters(true), new Standardised(new Letters(true))))
            assertEquals(List.of(List.of(0, 1, 2, 3), List.of(4, 5, 6, 7)), shares(TWO.data(source)));
        assertEquals(
                List.of(List.of(0, 2, 4, 6), List.of(1, 3, 5, 7)),
                shares(TWO.data(new Standardised(new Undecided(new Unnamed())))));
    }

    @Test
    void aChosenPartitionStands() {
        List<List<Integer>> random = shares(TWO.data(new Letters(false)));
        for (Experiment same : List.of(
                TWO.data(new Chosen(new Iid())),
                TWO.data(new Letters(true)).partition(new Iid()),
                TWO.partition(new Iid()).data(new Letters(true)),
                TWO.data(new Decided(new Unnamed(), new Iid())))) assertEquals(random, shares(same));
    }
}
