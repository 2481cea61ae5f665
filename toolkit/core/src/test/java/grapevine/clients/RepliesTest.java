package grapevine.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.Experiment;
import grapevine.Run;
import grapevine.channel.ConstantTime;
import grapevine.channel.ExponentialTime;
import grapevine.core.MessageKind;
import grapevine.fixtures.Phased;
import grapevine.tasks.Agreement;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A server's replies and acknowledgements cost what was sent. */
class RepliesTest {
    private static final Experiment FOUR = Experiment.federated(4, 4).task(Agreement.from(1, 1, 1, 1));

    /** Each stage is an upload of 8 bytes and an acknowledgement of one, in a round trip of 2. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void aClientThatAsksWhetherItsUploadHasArrivedWaitsBeforeTheNext(int stages) {
        Phased stopAndWait = new Phased(all -> {
            for (int k = 0; k < stages; k++) {
                String name = "stage " + k;
                all.clients(me -> me.sendToServer(name, me.array(me.memory().get("ok", 0)))
                        .as(MessageKind.VALUES));
                all.server(
                        server -> server.memory().put(name, server.inbox(name).size()));
                all.clients(me -> me.memory().put("ok", me.arrived(name) && me.arrived("stage 0") ? 1 : 0));
            }
        });
        var last = FOUR.channel(c -> c.drop(0.5))
                .timing(t -> t.link(new ConstantTime(2)))
                .algorithm(stopAndWait)
                .run(1)
                .history()
                .last();
        assertEquals(stages * 4L * 9, last.bytes());
        assertEquals(stages * 4L * 2, last.messages());
        assertEquals(stages * 2, last.time(), 1e-12);
    }

    @Test
    void aServerKnowsWhomItHasDrawnAndRepliesOnlyToThoseItAddresses() {
        Phased echo = new Phased(all -> {
            all.server(
                    server -> server.memory().put("drawn", server.participants().size()));
            all.clients(me -> me.sendToServer("ping", me.array(1)).as(MessageKind.VALUES));
            all.server(server -> {
                server.memory().put("heard", server.inbox("ping").size());
                server.inbox("ping").forEach(one -> server.sendTo(one.sender(), "pong", one.part(0)));
            });
            all.clients(me -> me.inbox("pong"));
        });
        for (Experiment e : List.of(
                FOUR.availability(a -> a.churn(0.4)).seed(2),
                FOUR.timing(t -> t.link(new ExponentialTime(2)).waitFor(1)),
                FOUR.timing(t -> t.link(new ExponentialTime(2)).deadline(2)))) {
            Run run = e.algorithm(echo).run(1);
            long heard = (long) run.state("server.heard")[0][0];
            assertTrue(heard > 0 && heard < 4, e::toString);
            assertEquals(4, run.state("server.drawn")[0][0], e::toString);
            assertEquals(heard * 2 * 8, run.history().last().bytes(), e::toString);
        }
    }
}
