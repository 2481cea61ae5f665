package grapevine.machine.fusion;

import grapevine.machine.vector.LoopBody;
import grapevine.machine.vector.LoopBody.Value;
import grapevine.machine.vector.Scalar;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The order in which nodes are computed for a strip of columns, and where their numbers are kept meanwhile.
 *
 * <p>A mix needs all rows of its operand, so it comes a stage later. A stage computes its mixes, and then all its
 * element-wise operations in one loop. What only that loop needs is not kept. A mix of many rows reads its operand from
 * memory instead, and computes each row just before the loop needs it.
 */
final class StripPlan {
    /** In order. */
    final List<Stage> stages = new ArrayList<>();

    /** All that are read or computed, operands first. */
    final List<Instruction> order = new ArrayList<>();

    /** Those whose results are written to memory. */
    final List<Instruction> outputs = new ArrayList<>();

    private final Map<Node, Instruction> planned = new HashMap<>();

    /** Reads or computes one node. */
    static final class Instruction {
        final Node node;
        Instruction a, b;

        /** The factor of a for each row, and that of b or the node's own numbers; null: 1. */
        float[] u, v;

        /** Its place among the outputs; -1: none. */
        int output = -1;

        /** Its place in the order. */
        int position;

        /** Whether it is a mix of which only one row at a time is kept. */
        boolean rowByRow;

        private int stage;
        private boolean lasting; // needed in a later stage

        private Instruction(Node node) {
            this.node = node;
        }

        /** Whether it is read from memory instead of computed. */
        boolean reads() {
            return node.value != null;
        }

        /** Whether it is a mix that is still to be computed. */
        boolean mixes() {
            return !reads() && node.weights != null;
        }

        /** Whether all rows have the numbers of the first. */
        boolean equalRows() {
            return mixes() && node.weights.equalRows();
        }

        /** Whether it needs room for its rows of the strip. */
        boolean buffered() {
            return mixes() || (!reads() && lasting && output < 0);
        }
    }

    /**
     * An operand of a loop.
     *
     * @param output whether the instruction's output is meant, and not its buffer or the memory that it reads
     */
    record Operand(Instruction instruction, boolean output) {}

    /**
     * Some mixes, and the loop that follows them. The loop's operand 0 is a row of zeros, to which it adds zero times each
     * output: it stays zero as long as they are finite.
     */
    static final class Stage {
        final List<Instruction> mixes = new ArrayList<>();
        final LoopBody body = new LoopBody();

        /** From place 1 on. */
        final List<Operand> operands = new ArrayList<>();

        final List<float[]> scalars = new ArrayList<>();

        private final Map<Instruction, Value> values = new HashMap<>();
        private Value zero;

        private void add(Instruction each) {
            if (each.mixes()) mixes.add(each);
            else
                values.put(
                        each,
                        body.compute(
                                each.node.operation, scalar(each.u), value(each.a), scalar(each.v), value(each.b)));
            if (each.output >= 0) {
                value(each).store(place(new Operand(each, true)));
                zero = (zero == null ? body.load(0) : zero).add(Scalar.of(0), value(each));
            } else if (each.lasting && !each.mixes()) value(each).store(place(source(each)));
        }

        private Value value(Instruction each) {
            return each == null ? null : values.computeIfAbsent(each, absent -> body.load(place(source(absent))));
        }

        private int place(Operand operand) {
            operands.add(operand);
            return operands.size();
        }

        private Scalar scalar(float[] numbers) {
            if (numbers == null) return Scalar.ONE;
            scalars.add(numbers);
            return Scalar.argument(scalars.size() - 1);
        }
    }

    /** @param wanted nodes without a value */
    StripPlan(Collection<Node> wanted) {
        for (Node node : wanted) output(plan(node));
        for (Instruction each : order) {
            if (each.a != null) each.a.lasting |= each.a.stage < each.stage;
            if (each.b != null) each.b.lasting |= each.b.stage < each.stage;
            if (each.stage == stages.size()) stages.add(new Stage());
        }
        for (Instruction each : order) if (!each.reads()) stages.get(each.stage).add(each);
        for (Stage stage : stages) if (stage.zero != null) stage.zero.store(0);
    }

    /** Where the numbers of an instruction are found once it is computed. */
    static Operand source(Instruction each) {
        return new Operand(each, each.output >= 0 && !each.buffered());
    }

    private Instruction plan(Node node) {
        Instruction known = planned.get(node);
        if (known != null) return known;
        Instruction made = new Instruction(node);
        if (!made.reads()) {
            boolean mix = node.weights != null;
            made.v = node.numbers;
            if (node.a != null) {
                boolean folded = !mix && node.a.pendingScale();
                made.u = folded ? node.a.numbers : null;
                made.a = operand(folded ? node.a.a : node.a, node);
                made.rowByRow = mix && node.weights.rowByRow();
                made.stage = made.a.stage + (mix && !made.rowByRow ? 1 : 0);
            }
            if (node.b != null) {
                boolean folded = !mix && node.b.pendingScale();
                made.v = folded ? node.b.numbers : null;
                made.b = operand(folded ? node.b.a : node.b, node);
                made.stage = Math.max(made.stage, made.b.stage);
            }
        }
        planned.put(node, made);
        made.position = order.size();
        order.add(made);
        return made;
    }

    /** What is needed a second time is kept, or a running sum would be computed from its start at every step. */
    private Instruction operand(Node operand, Node user) {
        Instruction made = plan(operand);
        if (!made.reads() && operand.computedBefore && !user.computedBefore) output(made);
        return made;
    }

    private void output(Instruction instruction) {
        if (instruction.output >= 0) return;
        instruction.output = outputs.size();
        outputs.add(instruction);
    }
}
