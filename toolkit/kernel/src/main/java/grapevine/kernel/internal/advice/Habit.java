package grapevine.kernel.internal.advice;

/** A Python habit, and what Java does instead. A rule has no example, which could be wrong for the types at hand. */
public enum Habit {
    VAR("a new variable needs var or a type before its name"),
    NEW("a constructor needs new"),
    SEMICOLON("a statement ends with a semicolon"),
    BOOLEAN("Java writes true and false"),
    NULL("Java's None is null"),
    LENGTH("arrays have length, lists and NDArrays size(), strings length()"),
    RANGE("Java has IntStream.range, and loops that count, with for (start; condition; step)"),
    PRINT("Java prints one value with System.out.println, and joins texts with +"),
    MATH("for numbers, this function is in Math"),
    NUMBERS_ONLY("Math takes only numbers; Tab after an object and a dot lists its own methods"),
    SCALAR("an NDArray is no number; getDouble() or getFloat() reads one, depending on its data type"),
    REDUCTION("Java does this with a stream, from Arrays.stream or a list's stream()"),
    ROUND("Java rounds to digits when it formats, with String.format"),
    TYPE("an object tells its class with getClass()"),
    BUILT_IN("Java lacks this function of Python, unless a cell declares it"),
    HELP("Shift+Tab explains the name at the cursor, and Tab after a dot lists the methods"),
    DELETE("Java has no del, but assigning null frees a value"),
    TUPLE("Java assigns one variable at a time"),
    EMPTY_MAP("a dict that grows is a HashMap"),
    TO_STRING("Java's str is String.valueOf"),
    CAST("Java casts a number with (int) before it, and reads a string with Integer.parseInt"),
    APPEND("an ArrayList grows with add"),
    TO_CSV("a table goes into a file with write().csv(\"table.csv\")"),
    QUOTES("strings take double quotes"),
    EQUALS("strings take double quotes and are compared with equals"),
    FORMAT("Java has no f-strings, but String.format"),
    COMMENT("a comment begins with //"),
    LIST("Java has no list literals, but List.of(...) and arrays, new double[] {...}"),
    EMPTY_LIST("a list that grows is an ArrayList"),
    MAP("Java's dict is a Map, and Map.of takes keys and values in turn"),
    COMPREHENSION("Java has streams instead of comprehensions, with map, filter and toList"),
    SLICE("Java has no slices; arrays have Arrays.copyOfRange, lists subList, and NDArrays get"),
    INDICES("[ ] takes one index; an array of arrays takes [ ][ ], and an NDArray has get"),
    INDEX("only Java's own arrays take [ ]; lists, maps and NDArrays have get, and strings charAt"),
    POWER("Java has no operator for powers; numbers have Math.pow, and an NDArray has pow"),
    LOGIC("Java writes and, or, not as &&, ||, !"),
    CONTAINS("instead of in, lists and strings have contains, and maps containsKey"),
    CONDITIONAL("Java's conditional is written condition ? value : otherwise"),
    FOR("a loop takes brackets and braces, as for (var name : values) {...}"),
    CONDITION("a condition takes brackets, and its block braces; elif is else if"),
    METHOD("a method begins with the type of its result; parameters have types, and the body braces"),
    LAMBDA("a lambda is written parameter -> result"),
    KEYWORD("Java has no keyword arguments; pass the values by position"),
    CALL("a method is called with brackets"),
    GETTER("the method for this begins with get"),
    OPERATOR("objects have methods instead of operators"),
    PRODUCT("an NDArray has matMul for the matrix product, and mul for that entry by entry"),
    COMPARISON("an NDArray is compared entry by entry, with gt, gte, lt and lte"),
    ARRAY_ARITHMETIC("arrays have no operators; loop over their entries"),
    IMPORT("Java imports its own types, not Python's modules"),
    NUMPY("Java has no NumPy, but arrays, Math and NDArray"),
    MODULE("Python's modules do not exist in Java; Tab after a value and a dot lists what it can do"),
    PIP("Java's libraries come from Maven; write %maven GROUP:ARTIFACT:VERSION"),
    SHELL("cells have no shell; use a terminal, or Java's classes Files and ProcessBuilder");

    private final String rule;

    Habit(String rule) {
        this.rule = rule;
    }

    /** What Java does instead. */
    public String rule() {
        return rule;
    }
}
