package grapevine.lab.warnings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.Experiment;
import grapevine.core.Algorithm;
import grapevine.fixtures.NotebookCells;
import grapevine.fixtures.StandardError;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ArrayCallNotesTest {

    @Test
    @Tag("slow")
    void aCellThatCallsTheMedianOfDjlGetsOneNote() throws IOException {
        try (NotebookCells cells = new NotebookCells()) {
            cells.run("NDArray middle(NDArray X) { return X.median(new int[] {0}); }");
            cells.run(
                    """
                    record Centred() implements Algorithm<Centred.State> {
                        record State(NDArray models) implements Algorithm.State {}
                        public State init(NDArray X0) { return new State(X0); }
                        public State step(State s, Round round) { return new State(round.mix(s.models().sub(middle(s.models())))); }
                    }
                    """);
            Experiment centred =
                    Experiment.ring(4).consensusOnly().algorithm(cells.value(Algorithm.class, "new Centred()"));
            List<String> notes =
                    StandardError.warningsOf(() -> centred.run(2).run(1).close());
            assertEquals(1, notes.size(), notes.toString());
            assertTrue(
                    notes.get(0).startsWith("Centred calls DJL's median, which gives the lower of the two"),
                    notes.get(0));
        }
    }
}
