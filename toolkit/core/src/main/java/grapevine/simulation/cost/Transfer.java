package grapevine.simulation.cost;

import grapevine.simulation.links.Delivery;
import java.util.List;

/** The messages of one call, which travel at the same time. Clients are given by their rows. */
public interface Transfer {
    /** A client's link to a server has its row at both ends. */
    enum Leg {
        BETWEEN_CLIENTS,
        TO_SERVER,
        FROM_SERVER
    }

    /** Gets one message. */
    interface Visitor {
        void visit(int sender, int receiver, long bytes);
    }

    /** One message. */
    record Size(int sender, int receiver, long bytes) {}

    Leg leg();

    Delivery links();

    int messages();

    long bytes();

    void forEach(Visitor visitor);

    /** The messages that really travel, in steps that follow each other. */
    default List<Transfer> steps() {
        return List.of(this);
    }

    /** Adds the messages to the counts of the rows' clients. */
    void addTo(TrafficTotals totals, int[] clients);

    /** A message of one size over each link of a graph. */
    record Uniform(Delivery links, long each) implements Transfer {
        @Override
        public Leg leg() {
            return Leg.BETWEEN_CLIENTS;
        }

        @Override
        public int messages() {
            return links.sent;
        }

        @Override
        public long bytes() {
            return links.sent * each;
        }

        @Override
        public void forEach(Visitor visitor) {
            for (int i = 0; i < links.clients; i++)
                for (int j : links.senders[i]) if (j != i) visitor.visit(j, i, each);
        }

        @Override
        public void addTo(TrafficTotals totals, int[] clients) {
            totals.overEachLink(links, clients, each);
        }
    }

    /** Messages one by one. */
    record Listed(Delivery links, Leg leg, List<Size> sizes) implements Transfer {
        @Override
        public int messages() {
            return sizes.size();
        }

        @Override
        public long bytes() {
            long bytes = 0;
            for (Size one : sizes) bytes += one.bytes();
            return bytes;
        }

        @Override
        public void forEach(Visitor visitor) {
            for (Size one : sizes) visitor.visit(one.sender(), one.receiver(), one.bytes());
        }

        @Override
        public void addTo(TrafficTotals totals, int[] clients) {
            for (Size one : sizes) {
                if (leg != Leg.FROM_SERVER) totals.sent(clients[one.sender()], 1, one.bytes());
                if (leg != Leg.TO_SERVER) totals.received(clients[one.receiver()], 1, one.bytes());
            }
        }
    }
}
