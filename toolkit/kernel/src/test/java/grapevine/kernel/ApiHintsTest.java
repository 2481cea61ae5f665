package grapevine.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What errors and Tab derive from the API of a library that the kernel has never heard of. */
class ApiHintsTest {
    private static final TestNotebook notebook = new TestNotebook();

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        Path jar = folder.resolve("shop.jar");
        TestJar.write(
                jar,
                "shop/Cart",
                """
                package shop;
                public class Cart {
                    public Cart delivery(java.util.function.UnaryOperator<Delivery> change) { return this; }
                    public Cart apply(Discount discount) { return this; }
                    @Deprecated public Cart rebate(Discount discount) { return this; }
                    public Cart giftNote(String text) { return this; }
                    public Receipt pay(int cents) { throw new IllegalArgumentException("needs more"); }
                    public void each(Runnable action) { action.run(); }
                    public void impossible() { throw new IllegalStateException("Bug: no till"); }
                    public int crash() { return ((String) null).length(); }
                    public int misparse() { return Integer.parseInt("x"); }
                    public void miscount() { shop.math.Sums.add(); }
                    public void wrapCrash() {
                        try { crash(); } catch (RuntimeException e) { throw new IllegalStateException("failed", e); }
                    }
                }""",
                "shop/math/Sums",
                "package shop.math; public class Sums { public static void add() { throw new IllegalArgumentException(); } }",
                "shop/Delivery",
                "package shop; public class Delivery { public Delivery within(int days) { return this; } }",
                "shop/Receipt",
                "package shop; public record Receipt(int total) {}",
                "shop/Discount",
                "package shop; public interface Discount {}",
                "shop/Coupon",
                "package shop; public record Coupon(int cents) implements Discount {}",
                "shop/SummerSale",
                "package shop; public record SummerSale() implements Discount {}",
                "shop/SecretSale",
                "package shop; public record SecretSale() implements Discount {}");
        try (var zip = FileSystems.newFileSystem(jar)) {
            Path lists = Files.createDirectories(zip.getPath("META-INF/grapevine"));
            Files.writeString(lists.resolve("synonyms.txt"), "shop.Cart#pay: buy\nno colon\nshop.Coupon: voucher\n");
            Files.writeString(lists.resolve("refusals.txt"), "shop\ncaller shop.math\n");
            Files.writeString(lists.resolve("hidden.txt"), "shop.SecretSale\n");
        }
        notebook.value(
                "%classpath " + jar,
                "import shop.*; record Staff() implements Discount {}",
                "var cart = new Cart(); var weekly = new Coupon(1); var wage = 1;");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            cart.buy(5)                  | did you mean pay(int cents)?
            cart.set_gift_note("a")      | did you mean giftNote("a")?
            cart.note("a")               | did you mean giftNote(String text)?
            cart.within(2)               | did you mean delivery(d -> d.within(2))?
            cart.total()                 | did you mean pay(cents).total()?
            cart.reduce(weekly)          | did you mean apply(weekly)?
            cart.pay(new Staff())        | did you mean apply(new Staff())?
            cart.coupon(5)               | did you mean apply(new Coupon(5))?
            cart.apply("summer_sale")    | did you mean new SummerSale()?
            cart.apply(new Sale())       | did you mean new SummerSale()?
            cart.apply(new Voucher(5))   | did you mean new Coupon(int cents)?
            cart.apply(5)                | values of Discount come from new Staff, new Coupon, new SummerSale
            new Discount()               | values of Discount come from new Staff, new Coupon, new SummerSale
            cart.pay(0.5)                | the call is pay(int cents)
            new Coupon()                 | the call is new Coupon(int cents)
            Cart.pay(1)                  | pay is called on a value, not on the class
            cart.apply(new Scanner2())   | if Scanner2 is your own, run the cell that makes it first
            cart.apply(Xbar)             | Xbar is not there yet: run the cell that makes it first
            cart.within(1, 2, 3)         | location: variable cart of type shop.Cart
            cart.to("a")                 | location: variable cart of type shop.Cart
            """)
    void aWrongGuessEndsWithWhatTheApiOffersIfAnything(String guess, String hint) {
        List<String> lines = notebook.failure(guess).plain().lines().toList();
        assertEquals(hint, lines.get(lines.size() - 1).strip());
    }

    @Test
    void afterNewTabOffersOnlyTheClassesThatFitIfThereAreAny() {
        assertEquals(List.of("Staff()", "SummerSale()"), tab("cart.apply(new S"));
        assertEquals(List.of("Coupon("), tab("Discount best = new C"));
        assertTrue(tab("cart.apply(new Scan").contains("Scanner("));
    }

    @Test
    void tabOffersVariablesThatFitThenNewValuesAndThenTheRest() {
        assertEquals(
                List.of("weekly", "new Staff()", "new Coupon(", "new SummerSale()"),
                tab("cart.apply(").subList(0, 4));
        assertEquals(
                List.of("weekly", "wage", "new Staff()"), tab("cart.apply(w").subList(0, 3));
        assertEquals(List.of("weekly"), tab("cart.apply(we"));
    }

    @Test
    void aMistakeShowsOnlyTheFramesOfCells() {
        assertEquals(List.of("cell"), frames("cart.pay(1)"));
        assertEquals(List.of("cell", "cell"), frames("cart.each(() -> List.of().get(0))"));
        assertEquals(List.of("cell", "cell"), frames("cart.each(() -> shop.math.Sums.add())"));
    }

    @Test
    void aBugOfTheLibraryKeepsItsFrames() {
        for (String method : List.of("impossible", "crash", "misparse", "miscount", "wrapCrash"))
            assertTrue(frames("cart." + method + "()").contains("shop.Cart." + method), method);
    }

    private static List<String> tab(String code) {
        return new Assistant(notebook.evaluator).complete(code, code.length()).texts();
    }

    private static List<String> frames(String code) {
        return notebook.failure(code)
                .plain()
                .lines()
                .filter(line -> line.startsWith("    at "))
                .map(line -> line.replaceFirst(" +at (?:\\S*/)?([\\w.]+).*", "$1"))
                .toList();
    }
}
