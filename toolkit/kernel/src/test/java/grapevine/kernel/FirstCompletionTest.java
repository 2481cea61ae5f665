package grapevine.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.JsonElement;
import grapevine.kernel.internal.docs.Types;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import jdk.jshell.JShell;
import org.junit.jupiter.api.Test;

/** A kernel begins to read the names of all types when Tab is first pressed. */
class FirstCompletionTest {

    /** Imitates a machine that needs about a second to read them. */
    private static Duration slowMachine(Duration limit) {
        return limit.toSeconds() < 1 ? Duration.ZERO : LiftedTimeLimits.LIFTED;
    }

    @Test
    void theFirstTabOffersTheClassesOfTheExpectedType() throws URISyntaxException {
        URL location = JsonElement.class.getProtectionDomain().getCodeSource().getLocation();
        Path jar = Path.of(location.toURI());
        try (JShell shell = JShell.builder().executionEngine("local").build()) {
            shell.addToClasspath(jar.toString());
            shell.eval("import com.google.gson.*;");
            Types types =
                    new Types(shell, getClass().getClassLoader(), () -> List.of(jar), FirstCompletionTest::slowMachine);

            ExpectedValues expected = new ExpectedValues(types, types.filter(), "JsonElement value = new JsonP");

            assertEquals(
                    List.of("JsonPrimitive("),
                    expected.constructors().stream()
                            .map(Completion.Proposal::text)
                            .toList());
        }
    }
}
