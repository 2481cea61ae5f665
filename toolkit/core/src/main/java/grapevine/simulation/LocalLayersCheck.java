package grapevine.simulation;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.types.Shape;
import grapevine.core.Records;
import java.util.Arrays;
import java.util.List;

/**
 * Finds out whether an algorithm keeps local layers apart, so that it need not declare it. It rehearses a step in which
 * the local layers of all clients but the last are NaN. If that reaches the last client or a server, they are not local.
 */
final class LocalLayersCheck {
    private LocalLayersCheck() {}

    /** The models for the rehearsal. */
    static NDArray marked(LocalColumns columns, NDArray X) {
        float[] marks = new float[(int) X.size(0)];
        Arrays.fill(marks, 0, marks.length - 1, Float.NaN);
        NDArray column =
                X.getManager().create(marks, new Shape(marks.length, 1)).toType(X.getDataType(), false);
        return columns.joined(columns.shared(X), columns.local(X).add(column));
    }

    /** @param watched the components of the state that are otherwise finite */
    static void requireApart(Plan plan, Record after, List<String> watched) {
        Records.components(after).forEach((name, value) -> {
            boolean perClient = value instanceof NDArray A && !A.isScalar() && A.size(0) == plan.clients();
            Object others = perClient ? ((NDArray) value).get(Rows.at(plan.clients() - 1)) : value;
            if (watched.contains(name) && !DivergenceSearch.finite(others))
                throw refusal(plan, "keeps them apart", "takes one client's for others in its " + name, true);
        });
    }

    /** @param repairable whether its author can make it fit */
    static IllegalArgumentException refusal(Plan plan, String needed, String does, boolean repairable) {
        Class<?> algorithm = plan.algorithm().getClass();
        boolean own = !algorithm.getPackageName().equals("grapevine.algorithms");
        return new IllegalArgumentException(
                plan.training().localParameters().getClass().getSimpleName() + " needs an algorithm that " + needed
                        + ", got " + algorithm.getSimpleName() + ", which " + does + "; leave out one of the two"
                        + (own && repairable
                                ? ", or let step put the local layers back with round.messages().keepLocalLayers(merged, own)"
                                : ""));
    }
}
