package grapevine;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.fixtures.TestSize;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Java writes numbers in the digits of the machine's language, unless it is told not to. */
@Tag("slow")
class LocaleTest {
    private static final Locale USUAL = Locale.getDefault();

    @TempDir
    Path folder;

    @AfterEach
    void theUsualLocale() {
        Locale.setDefault(USUAL);
    }

    private static Run firstLineOfTheReadme() {
        return Experiment.ring(8).dirichlet(0.1).klAdam().run(1);
    }

    static Stream<String> withOwnDigits() {
        return TestSize.inTurn(Stream.of("fa-IR", "ar-EG", "bn-BD", "ne-NP"), 0, 2);
    }

    @ParameterizedTest
    @MethodSource("withOwnDigits")
    void aRunIsTheSameInEveryLanguage(String language) throws IOException {
        Path saved = folder.resolve("run"), table = folder.resolve("run.csv");
        try (Run usual = firstLineOfTheReadme()) {
            Locale.setDefault(Locale.forLanguageTag(language));
            assertNotEquals("1", String.format(Locale.getDefault(), "%d", 1), "a language with digits of its own");
            try (Run run = firstLineOfTheReadme().save(saved).csv(table);
                    Run resumed = Run.resume(saved)) {
                assertArrayEquals(usual.models(), run.models());
                assertArrayEquals(run.models(), resumed.models());
                assertEquals(usual.chart().json(), run.chart().json());
                assertArrayEquals(usual.chart().png(), run.chart().png());
                assertTrue((Files.readString(table) + run.table()).matches("\\p{ASCII}*"), () -> "" + run.table());
            }
        }
    }
}
