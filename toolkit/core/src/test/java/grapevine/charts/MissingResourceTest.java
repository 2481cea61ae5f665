package grapevine.charts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Test;

class MissingResourceTest {

    @Test
    void aFileThatTheBuildLeftOutNamesTheCommandThatBringsIt() {
        assertEquals(
                "a chart needs absent.js on the class path, got none;"
                        + " run mvn generate-resources in Grapevine's folder, and build again",
                assertThrows(IllegalStateException.class, () -> Page.resource("absent.js"))
                        .getMessage());
    }
}
