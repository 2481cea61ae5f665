package grapevine.machine.fusion;

import ai.djl.ndarray.NDArray;
import grapevine.machine.Workers;
import grapevine.machine.fusion.StripPlan.Instruction;
import grapevine.machine.fusion.StripPlan.Operand;
import grapevine.machine.fusion.StripPlan.Stage;
import grapevine.machine.vector.Arena;
import grapevine.machine.vector.Loop;
import grapevine.machine.vector.Matrix;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;

/**
 * Computes nodes strip by strip on all processors. Each operand is read from memory once and each result is written
 * once; everything between stays in the cache. No number depends on the strips or on the number of threads.
 */
final class StripProgram {
    private static final int WIDEST = 4096, NARROWEST = 512, LINE = 16; // columns
    private static final int ROWS = 16; // of a job, unless a mix needs all
    private static final int CACHED = 1 << 17; // numbers in all buffers of a thread

    private final StripPlan plan;
    private final int rows, columns, width;
    private final Loop[] loops; // of each stage; null if it has only mixes or reads
    private final float[][][] scalars; // of each stage
    private final Matrix[][] inputs, outputs; // the rows of each instruction that has some
    private final MixLoops[][] mixes; // the same for each mix
    private final List<NDArray> results;
    private final boolean once; // whether all rows are computed as one
    private volatile boolean notFinite; // some number of some result

    private StripProgram(Collection<Node> wanted, int rows, int columns, Function<Node, NDArray> room) {
        this.rows = rows;
        this.columns = columns;
        plan = new StripPlan(wanted);
        results = plan.outputs.stream().map(output -> room.apply(output.node)).toList();
        once = results.stream().allMatch(SparseRows::isOneRow)
                && plan.order.stream().allMatch(each -> each.reads() || each.node.equalRows);
        loops = new Loop[plan.stages.size()];
        scalars = new float[loops.length][][];
        for (int s = 0; s < loops.length; s++) {
            Stage stage = plan.stages.get(s);
            loops[s] = stage.operands.isEmpty() ? null : Loop.of(stage.body);
            scalars[s] = stage.scalars.toArray(new float[0][]);
        }
        inputs = new Matrix[plan.order.size()][];
        outputs = new Matrix[plan.order.size()][];
        mixes = new MixLoops[plan.order.size()][];
        for (Stage stage : plan.stages) for (Instruction mix : stage.mixes) mixes[mix.position] = rowsOf(mix);
        int buffered = 1;
        for (Instruction each : plan.order) buffered += bufferedRows(each);
        int widest = Math.max(NARROWEST, Math.min(WIDEST, CACHED / buffered));
        width = LINE * ceiling(columns, LINE * 2 * ceiling(columns, 2 * widest)); // an even number of equal strips
    }

    /**
     * Gives these nodes their values.
     *
     * @param room makes an array of shape (rows, columns) for the result of a node
     */
    static void compute(Collection<Node> wanted, int rows, int columns, Function<Node, NDArray> room) {
        new StripProgram(wanted, rows, columns, room).run();
    }

    private void run() {
        for (Instruction each : plan.order) {
            if (each.reads()) inputs[each.position] = Matrix.rowsOf(each.node.value);
            if (each.output >= 0) outputs[each.position] = Matrix.rowsOf(results.get(each.output));
        }
        int computed = once ? 1 : rows;
        int strips = ceiling(columns, width), together = plan.stages.size() > 1 ? rows : ROWS;
        int blocks = ceiling(computed, together);
        boolean downwards = plan.order.stream().anyMatch(each -> each.rowByRow); // its terms are still in the cache
        Workers.eachShort(strips * blocks, job -> {
            int from = (downwards ? job % blocks : job / strips) * together;
            Arena arena = Arena.ofThread();
            int mark = arena.mark();
            try {
                new Strip((downwards ? job / blocks : job % strips) * width, arena)
                        .compute(from, Math.min(computed, from + together));
            } finally {
                arena.release(mark);
            }
        });
        for (Instruction each : plan.order) each.node.computedBefore = true;
        for (Instruction output : plan.outputs) output.node.computed(results.get(output.output), !notFinite);
    }

    private MixLoops[] rowsOf(Instruction mix) {
        MixLoops[] sums = new MixLoops[mix.equalRows() ? 1 : rows];
        for (int row = 0; row < sums.length; row++)
            sums[row] = new MixLoops(mix.node.weights.numbers[row], mix.b != null);
        return sums;
    }

    private int bufferedRows(Instruction each) {
        if (!each.buffered()) return 0;
        return once || each.equalRows() || each.rowByRow ? 1 : rows;
    }

    private static int ceiling(int dividend, int divisor) {
        return (dividend + divisor - 1) / divisor;
    }

    /** One job. */
    private final class Strip {
        private final int column, count;
        private final Matrix zeros;
        private final Matrix[][] buffers = new Matrix[plan.order.size()][];

        Strip(int column, Arena arena) {
            this.column = column;
            count = Math.min(width, columns - column);
            zeros = arena.matrix(1, count).clear();
            for (Instruction each : plan.order) {
                Matrix[] buffer = new Matrix[bufferedRows(each)];
                for (int row = 0; row < buffer.length; row++) buffer[row] = arena.matrix(1, count);
                buffers[each.position] = buffer;
            }
        }

        /** All mixes of a stage come before its loop, which may write over their operands. */
        void compute(int fromRow, int toRow) {
            for (int s = 0; s < loops.length; s++) {
                Stage stage = plan.stages.get(s);
                for (Instruction mix : stage.mixes)
                    for (int row = 0; !mix.rowByRow && row < bufferedRows(mix); row++) mix(mix, row);
                Matrix[] operands = new Matrix[1 + stage.operands.size()];
                operands[0] = zeros;
                for (int row = fromRow; loops[s] != null && row < toRow; row++) {
                    for (Instruction mix : stage.mixes) if (mix.rowByRow) mix(mix, row);
                    for (int k = 1; k < operands.length; k++) operands[k] = row(stage.operands.get(k - 1), row);
                    loops[s].run(scalars[s], row, operands);
                }
            }
            if (!zeros.isZero()) notFinite = true;
        }

        private void mix(Instruction each, int row) {
            int[] senders = each.node.weights.columns[row];
            Matrix[] terms = new Matrix[senders.length];
            Operand sent = StripPlan.source(each.a);
            for (int k = 0; k < terms.length; k++) terms[k] = row(sent, senders[k]);
            Matrix mean = each.b == null ? null : row(StripPlan.source(each.b), row);
            mixes[each.position][row].sum(terms, mean, ofRow(buffers[each.position], row));
        }

        private Matrix row(Operand operand, int row) {
            int position = operand.instruction().position;
            if (!operand.output() && !operand.instruction().reads()) return ofRow(buffers[position], row);
            return ofRow((operand.output() ? outputs : inputs)[position], row).columnRange(column, count);
        }

        private static Matrix ofRow(Matrix[] all, int row) {
            return all[all.length == 1 ? 0 : row];
        }
    }
}
