package grapevine.pretrained.internal.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class JsonTest {
    private static Json json(String text) {
        return Json.parse("it", "a.json", text.replace('\'', '"').getBytes(UTF_8));
    }

    private static void assertNeeds(String needs, String got, Executable reading) {
        assertEquals(
                "it needs " + needs + " in a.json, got " + got,
                assertThrows(IllegalArgumentException.class, reading).getMessage());
    }

    @Test
    void aWrongValueIsNamedWithItsFileAndKey() {
        Json file = json("{'a': [1, 2.5], 'b': {'x': 1, 'y': 2}, 'c': 'yes', 'd': null}");
        assertNeeds("a whole number >= 1 as a", "2.5", () -> file.sizes("a"));
        assertNeeds("an integer as a", "2.5", () -> file.get("a").list().get(1).integer());
        assertNeeds("an object as a", "a list", () -> file.get("a").get("x"));
        assertNeeds("an object with one member as b", "2 members", file.get("b")::only);
        assertNeeds("true or false as c", "\"yes\"", () -> file.flag("c", true));
        assertNeeds("a list as d", "none", file.get("d")::list);
        assertNeeds("a text as x", "1", () -> file.object("b").text("x", ""));
    }

    @Test
    void aNullOrMissingMemberGivesTheDefault() {
        Json file = json("{'a': null}");
        assertEquals(List.of(3, 4), List.of(file.size("a", 3), file.size("b", 4)));
    }

    @Test
    void aGraphMayHaveInfinityButASettingMayNot() {
        Json file = json("{'quoted': '-Infinity', 'bare': Infinity, 'huge': 1e999}");
        assertEquals(Double.NEGATIVE_INFINITY, file.get("quoted").anyNumber());
        assertEquals(Double.POSITIVE_INFINITY, file.get("bare").anyNumber());
        assertNeeds("a number as quoted", "\"-Infinity\"", () -> file.number("quoted", 0));
        assertNeeds("a number as huge", "1e999", () -> file.number("huge", 0));
    }

    @Test
    void aCutOrVeryDeepFileIsRefused() {
        for (String text : List.of("{'a': [1", "{} {}", "[".repeat(100_000)))
            assertNeeds("JSON", "a cut or damaged file, near line 1", () -> json(text));
        assertNeeds("JSON", "a cut or damaged file, near line 3", () -> json("{\n'a': 1,\n}"));
    }

    @Test
    void controlCharactersOfTheFileReachNoMessage() {
        assertNeeds("b as a", "x??[2J", () -> json("{'a': 'x\\n\\u001b[2J'}").require("a", "b"));
    }
}
