package grapevine.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ClassFilesTest {

    private final Evaluator evaluator = new Evaluator(Settings.of(Map.of()));

    private Object value(String code) {
        AtomicReference<Object> shown = new AtomicReference<>();
        evaluator.run("cell", code, shown::set).ifPresent(f -> {
            throw new AssertionError(f.plain());
        });
        return shown.get();
    }

    @Test
    void classesOfCellsThatHaveRunAreDeletedAndDeclarationsKept() {
        value("record Point(int x) {}\nint twice(Point p) { return 2 * p.x(); }\nint twice(int x) { return 2 * x; }");
        int cells = TestKernels.LONG ? 100 : 45; // each compiles three classes
        for (int i = 0; i < cells; i++) value("var point = new Point(" + i + ");\npoint.x() + 1;\ntwice(point);");
        int count = evaluator.classFiles().count();
        assertTrue(
                count > 0 && count < 120,
                3 * cells + " statements left " + count + " classes for the compiler to list");
        assertEquals(2 * cells + 2, value("twice(point) + twice(new Point(2).x())"));
    }
}
