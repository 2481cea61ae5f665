package grapevine.kernel.internal.advice;

/** A Python habit: what Java does instead, and an example. */
public enum Habit {
    VAR("a new variable needs var", "var x = 0.5;"),
    NEW("a constructor needs new", "new Random(1)"),
    SEMICOLON("a statement ends with a semicolon", "int n = 1;"),
    BOOLEAN("Java writes true and false", "boolean done = false;"),
    NULL("Java's None is null", "String name = null;"),
    LENGTH("arrays have length, lists size(), strings length()", "array.length"),
    RANGE("Java has IntStream.range, and loops that count", "for (int i = 0; i < 5; i++) { ... }"),
    PRINT("Java prints with System.out.println", "System.out.println(\"x is \" + x);"),
    MATH("this function is in Math", "Math.sqrt(x)"),
    REDUCTION("Java does this with a stream", "Arrays.stream(array).sum()"),
    ROUND("Java rounds to digits when it formats", "\"%.2f\".formatted(x)"),
    TYPE("an object knows its class", "list.getClass()"),
    BUILT_IN("Java lacks this function of Python, unless a cell declares it", ""),
    HELP("Shift+Tab explains the name at the cursor, and Tab after a dot lists the methods", ""),
    DELETE("Java has no del, but null frees a value", "name = null;"),
    TUPLE("Java assigns one variable at a time", "int a = 1, b = 2;"),
    EMPTY_MAP("a dict that grows is a HashMap", "var map = new HashMap<String, Double>();"),
    TO_STRING("Java's str is String.valueOf", "String.valueOf(x)"),
    CAST("Java casts numbers and parses strings", "(int) x + Integer.parseInt(\"12\")"),
    APPEND("an ArrayList grows with add", "list.add(0.5)"),
    TO_CSV("a table goes into a file with write().csv(\"table.csv\")", ""),
    QUOTES("strings take double quotes", "\"loss\""),
    EQUALS("strings take double quotes and are compared with equals", "name.equals(\"loss\")"),
    FORMAT("Java has no f-strings", "\"x is %.2f\".formatted(x)"),
    COMMENT("a comment begins with //", "int n = 8; // a comment"),
    LIST("Java has no list literals, but arrays such as new double[] {1, 2}, and List.of", "List.of(1, 2)"),
    EMPTY_LIST("a list that grows is an ArrayList", "var list = new ArrayList<Double>();"),
    MAP("Java's dict is a Map", "Map.of(\"a\", 1, \"b\", 2)"),
    COMPREHENSION("Java has streams instead of comprehensions", "list.stream().map(v -> v * v).toList()"),
    SLICE("Java has no slices, but matrix[0] for a row, Arrays.copyOfRange and subList", "list.subList(1, 3)"),
    INDICES("[ ] takes one index", "matrix[0][1]"),
    INDEX("only Java's own arrays take [ ]", "list.get(0)"),
    POWER("Java has no operator for powers", "Math.pow(x, 2)"),
    LOGIC("Java writes and, or, not as &&, ||, !", "x > 0 && !list.isEmpty()"),
    CONTAINS("instead of in, lists and strings have contains, and maps containsKey", "list.contains(x)"),
    CONDITIONAL("Java's conditional begins with the condition", "x > 0 ? x : 0"),
    FOR("a loop takes brackets and braces", "for (var value : list) { ... }"),
    CONDITION("a condition takes brackets, and its block braces", "if (x > 0) { ... } else if (x < 0) { ... }"),
    METHOD("a method declares its types", "double square(double x) { return x * x; }"),
    LAMBDA("a lambda has an arrow", "DoubleUnaryOperator twice = v -> 2 * v;"),
    CALL("a method is called with brackets", "list.size()"),
    GETTER("the method for this begins with get", "X.getShape()"),
    OPERATOR("objects have methods instead of operators, such as add, sub, mul, div and matMul", "X.sub(X.mul(0.1))"),
    ARRAY_ARITHMETIC("arrays have no operators", "for (int i = 0; i < array.length; i++) array[i] *= 2;"),
    IMPORT("Java imports its own types, not Python's modules", "import java.util.List;"),
    NUMPY("Java has no NumPy, but arrays and Math", "new double[] {0, Math.sqrt(2)}"),
    MODULE("Python's modules do not exist in Java; Tab after a value and a dot lists what it can do", ""),
    PIP("Java's libraries come from Maven; write %maven GROUP:ARTIFACT:VERSION", ""),
    SHELL("cells have no shell; use a terminal or Java", "Files.list(Path.of(\".\")).toList()");

    private final String rule;
    private final String example;

    Habit(String rule, String example) {
        this.rule = rule;
        this.example = example;
    }

    /** What Java does instead. */
    public String rule() {
        return rule;
    }

    /** The rule with its example. */
    public String explanation() {
        return example.isEmpty() ? rule : rule + ", for example: " + example;
    }
}
