package grapevine.data.tables;

/** Which messages about a table may name an option of {@code Csv}. */
public enum Advice {
    /** For training rows, whose guesses an option overrules. */
    ALL,
    /** For test rows. */
    IN_ERRORS,
    /** For new rows, and for readers that have no options. */
    NONE;

    /** The end of the note about a guess. */
    public String overrules(String option) {
        return this == ALL ? "; " + option + " overrules" : "";
    }

    /** The end of a remedy that works without the option too. */
    public String orCall(String option) {
        return this == NONE ? "" : ", or call " + option;
    }

    /** A remedy that needs an option, or else how to write a file that needs none. */
    public String orRewrite(String remedy) {
        return this == NONE ? "save it in UTF-8 with a header, commas between cells and decimal points" : remedy;
    }
}
