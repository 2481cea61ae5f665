package grapevine.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CompletionFilterTest {
    private static Evaluator evaluator;
    private static Assistant assistant;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        Path jar = folder.resolve("shop.jar");
        TestJar.write(
                jar,
                "shop/Base",
                """
    package shop;
    public class Base<T> {
        @Deprecated public T push() { return null; }
        @Deprecated public T pay(int coins) { return null; }
    }""",
                "shop/Cart",
                """
    package shop;
    public class Cart extends Base<Cart> implements Sizes {
        public Cart pay() { return this; }
        public int internal;
        public static Cart empty() { return null; }
        @Deprecated public static Cart none() { return null; }
    }""",
                "shop/Till",
                """
    package shop;
    public class Till extends Base<Till> {
        public static Till open() { return new Till(); }
        public static Till openForAudit() { return new Till(); }
        public static Till total(Till... all) { return new Till(); }
        public Till add(int cents) { return this; }
        public Till add(String item) { return this; }
        public Till add() { return this; }
        public Till audit() { return this; }
        public Till apply(java.util.function.UnaryOperator<Till> change) { return this; }
        public int total() { return 0; }
    }""",
                "shop/Receipt",
                "package shop; public class Receipt { public static void a() {} public static void b() {} public void c() {} }",
                "shop/Sizes",
                "package shop; public interface Sizes { @Deprecated record Big() {} record Large() {} }",
                "shop/CartAxle",
                "package shop; public class CartAxle { public static int length() { return 1; } }",
                "shop/CartNut",
                "package shop; record CartNut() {}",
                "shop/CartBolt",
                "package shop; public class CartBolt {}",
                "shop/parts/CartWheel",
                "package shop.parts; public class CartWheel {}",
                "shop/extras/CartBell",
                "package shop.extras; public class CartBell {}",
                "shop/internal/CartLock",
                "package shop.internal; public class CartLock {}");
        try (var zip = FileSystems.newFileSystem(jar)) {
            Files.writeString(
                    Files.createDirectories(zip.getPath("META-INF/grapevine")).resolve("hidden.txt"),
                    "# machinery\nshop.CartAxle\nshop.CartBolt\n\nshop.parts\n");
            Files.writeString(
                    zip.getPath("META-INF/grapevine/everyday.txt"),
                    "shop.Till.open\nshop.Till#add\nshop.Till#total\nshop.Receipt#c\n");
        }
        evaluator = new Evaluator(Settings.of(Map.of()));
        assertEquals(
                Optional.empty(),
                run("%classpath " + jar + "\nimport shop.*;\nCart cart = new Cart();\nrecord CartBolt() {}"));
        assertEquals(Optional.empty(), run("var till = Till.open(); class Own extends Till { void count() {} }"));
        assistant = new Assistant(evaluator);
        for (int tries = 0; evaluator.types().importable("CartBell").isEmpty(); tries++)
            assertTrue(tries < 40, "the types are never indexed");
    }

    private static Optional<?> run(String code) {
        return evaluator.run("cell", code, value -> {});
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
    cart.                             | pay                  | push
    cart.                             | internal             | push
    var other = Cart.empty().pay().p  | pay                  | push
    void use(Cart given) { given.     | pay                  | push
    Cart.                             | empty                | none
    shop.Cart.                        | empty                | none
    new Sizes.                        | Large                | Big
    Cart.                             | Large                | Big
    Cart                              | CartBolt             | CartAxle
    new Cart                          | Cart                 | CartAxle
    Cart                              | shop.extras.CartBell | CartLock
    Cart                              | shop.extras.CartBell | CartWheel
    import shop.                      | extras               | internal
    import shop.                      | extras               | parts
    import shop.                      | Cart                 | CartAxle
    import shop.                      | Cart                 | CartNut
    import grapevine.kernel.          | Display              | Rehearsal
    """)
    void tabOffersOneNameAndHidesTheOther(String code, String offered, String hidden) {
        List<String> texts = assistant.complete(code, code.length()).texts();
        assertTrue(texts.stream().anyMatch(text -> text.startsWith(offered)), texts::toString);
        assertTrue(texts.stream().noneMatch(text -> text.contains(hidden)), texts::toString);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
    till.                   | add( total()
    Till.open().add(1).     | add( total()
    till.apply(t -> t.      | add( total()
    till.a                  | add( apply( audit()
    Till.                   | open()
    Till.o                  | open() openForAudit()
    Receipt.                | a() b() class
    new Own().              | add( count() total()
    new Til                 | Till()
    """)
    void tabOffersTheEverydayMethodsUntilALetterIsTyped(String code, String offered) {
        assertEquals(
                List.of(offered.split(" ")),
                assistant.complete(code, code.length()).texts().stream()
                        .filter(text -> !text.startsWith("java"))
                        .toList());
    }

    @Test
    void aTypoIsCorrectedToAMethodThatIsNotForEveryDay() {
        assertTrue(run("till.audot();").orElseThrow().toString().contains("did you mean audit"));
    }

    @Test
    void whatIsHiddenStillWorks() {
        assertEquals(Optional.empty(), run("cart.push(); new CartAxle(); new shop.internal.CartLock();"));
        assertEquals(List.of("length()"), assistant.complete("CartAxle.le", 11).texts());
    }

    @Test
    void aDeprecatedOverloadIsNotShown() {
        assertEquals(
                "() Cart", assistant.complete("cart.pa", 7).proposals().get(0).signature());
    }

    @Test
    void aTypoIsNotCorrectedToADeprecatedName() {
        assertTrue(run("cart.paz();").orElseThrow().toString().contains("did you mean pay"));
        assertFalse(run("cart.pish();").orElseThrow().toString().contains("push"));
    }
}
