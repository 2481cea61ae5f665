package grapevine.simulation.network;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import grapevine.base.Records;
import grapevine.machine.fusion.Fusion;
import grapevine.simulation.cost.Traffic;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A message for one receiver. Clients are given by their rows.
 *
 * @param rows its parts, flattened to the shape (1, p) in which they are compressed, forged and damaged
 * @param shapes those in which the parts are delivered
 * @param bytes that it takes on its link
 */
public record Envelope(MessageId id, int sender, int receiver, NDList rows, List<Shape> shapes, long bytes) {
    /** Copies the parts, which the sender may go on to change; empty if there are none. */
    public static Optional<Envelope> of(MessageId id, int sender, int receiver, NDList parts, NDManager owner) {
        if (parts == null || parts.isEmpty()) return Optional.empty();
        NDList rows = new NDList();
        List<Shape> shapes = new ArrayList<>();
        for (NDArray part : parts) {
            Records.require(part != null, "a message needs arrays as its parts, got null");
            NDArray copy = Fusion.duplicate(part);
            copy.attach(owner);
            shapes.add(part.getShape());
            rows.add(shaped(copy, new Shape(1, part.size())));
        }
        return Optional.of(new Envelope(id, sender, receiver, rows, shapes, Traffic.bytes(rows)));
    }

    private static NDArray shaped(NDArray part, Shape shape) {
        return part.getShape().equals(shape) ? part : part.reshape(shape);
    }

    /** The one byte that stands for a message without arrays. MXNet's {@code ones} lacks this type. */
    public static NDArray signal(NDManager owner) {
        return owner.create(ByteBuffer.wrap(new byte[] {1}), new Shape(1), DataType.INT8);
    }

    Envelope with(NDList others) {
        return new Envelope(id, sender, receiver, others, shapes, bytes);
    }

    Envelope as(MessageEncoder.Encoded encoded) {
        return new Envelope(id, sender, receiver, encoded.rows(), shapes, encoded.bytes());
    }

    public NDList parts() {
        NDList parts = new NDList();
        for (NDArray row : rows) parts.add(shaped(row, shapes.get(parts.size())));
        return parts;
    }
}
