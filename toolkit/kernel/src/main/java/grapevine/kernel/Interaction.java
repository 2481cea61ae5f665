package grapevine.kernel;

import grapevine.kernel.internal.protocol.OutputSlots;
import grapevine.kernel.internal.widgets.ControlPanel;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * One call of {@code interact}: its controls, and below them all that its function prints, shows or throws. A newer value
 * of a control ends the function's call for an older one.
 */
final class Interaction {
    private final GrapevineKernel kernel;
    private final List<Control<?>> controls;
    private final int[] chosen; // a control may also be part of another call
    private final Supplier<?> function;
    private final ControlPanel panel;
    private final OutputSlots outputs;

    private Interaction(GrapevineKernel kernel, List<Control<?>> controls, Supplier<?> function) {
        this.kernel = kernel;
        this.controls = controls;
        this.function = function;
        chosen = controls.stream().mapToInt(Control::index).toArray();
        String id = "grapevine-" + UUID.randomUUID();
        panel = kernel.panels().open(kernel, id, this::move);
        outputs = new OutputSlots(kernel.channels().publisher(), kernel.panels().cell(), id);
    }

    /** Where nobody could use the controls, it shows the first result, and an error ends the cell. */
    static void start(GrapevineKernel kernel, List<Control<?>> controls, Supplier<?> function) {
        if (controls.isEmpty()) throw new IllegalArgumentException("interact needs at least one control, got []");
        List<String> names = controls.stream().map(Control::name).toList();
        if (names.stream().distinct().count() < names.size())
            throw new IllegalArgumentException("interact needs controls with different names, got " + names);
        if (!kernel.panels().somebodyIsThere()) {
            Display.display(label(controls));
            show(function);
            return;
        }
        Interaction interaction = new Interaction(kernel, controls, function);
        kernel.panels().onClose(interaction::close);
        interaction.evaluate();
    }

    private static String label(List<Control<?>> controls) {
        return controls.stream().map(Control::toString).collect(Collectors.joining(", "));
    }

    private static void show(Supplier<?> function) {
        Object value = function.get();
        if (value != null && !Display.isShown(value)) Display.display(value);
    }

    private void move(String name, int index) {
        kernel.channels().acknowledge(kernel.panels().request());
        IntStream.range(0, chosen.length)
                .filter(i -> controls.get(i).name().equals(name))
                .forEach(i -> chosen[i] = index);
        evaluate();
    }

    private void evaluate() {
        for (int i = 0; i < chosen.length; i++) controls.get(i).choose(chosen[i]);
        panel.show(List.of(controls.stream().map(Control::item).toList()), label(controls));
        kernel.countClear();
        kernel.panels().runAs(this, () -> outputs.replaceBy(this::showOrFail));
    }

    private boolean isOutdated() {
        return kernel.channels().hasWaiting(panel::isChangedBy);
    }

    private void showOrFail() {
        try {
            kernel.evaluator().runUntil(this::isOutdated, () -> show(function));
            if (Thread.currentThread().isInterrupted()) System.err.println("Interrupted: this result is incomplete.");
        } catch (Cancellation.Cancelled interrupted) {
            System.err.println("Interrupted before there was a result.");
            throw interrupted;
        } catch (RuntimeException | Error failure) {
            System.err.println(kernel.evaluator().describe(failure).plain());
        }
    }

    private void close() {
        kernel.panels().close(this);
        outputs.close();
        panel.close();
    }
}
