package grapevine.simulation.cost;

import grapevine.simulation.links.Delivery;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Calls in one direction that set out together. What they send over one link takes the time of one message. */
record Bundle(List<Transfer> calls) implements Transfer {

    @Override
    public List<Transfer> steps() {
        List<List<Transfer>> steps = new ArrayList<>();
        for (Transfer call : calls) {
            List<Transfer> own = call.steps();
            while (steps.size() < own.size()) steps.add(new ArrayList<>());
            for (int step = 0; step < own.size(); step++) steps.get(step).add(own.get(step));
        }
        return steps.stream().map(Bundle::joined).toList();
    }

    private static Transfer joined(List<Transfer> parts) {
        Map<List<Integer>, Size> sizes = new LinkedHashMap<>();
        for (Transfer part : parts)
            part.forEach((sender, receiver, bytes) -> sizes.merge(
                    List.of(sender, receiver),
                    new Size(sender, receiver, bytes),
                    (before, now) -> new Size(sender, receiver, before.bytes() + now.bytes())));
        return new Listed(parts.get(0).links(), parts.get(0).leg(), List.copyOf(sizes.values()));
    }

    @Override
    public Leg leg() {
        return calls.get(0).leg();
    }

    @Override
    public Delivery links() {
        return calls.get(0).links();
    }

    @Override
    public int messages() {
        return calls.stream().mapToInt(Transfer::messages).sum();
    }

    @Override
    public long bytes() {
        return calls.stream().mapToLong(Transfer::bytes).sum();
    }

    @Override
    public void forEach(Visitor visitor) {
        calls.forEach(call -> call.forEach(visitor));
    }

    @Override
    public void addTo(TrafficTotals totals, int[] clients) {
        calls.forEach(call -> call.addTo(totals, clients));
    }
}
