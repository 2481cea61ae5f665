package grapevine.kernel;

import grapevine.kernel.internal.advice.SourceText;

/**
 * One statement or declaration of a cell.
 *
 * @param label the name of the cell, as errors show it: {@code cell 3}
 * @param cell the whole source of the cell
 * @param start where the piece begins in the cell
 * @param end where it ends in the cell
 * @param source the piece itself, perhaps with a semicolon that the cell lacks
 */
record Piece(String label, String cell, int start, int end, String source) {

    /** Whether it is a magic and not Java. */
    boolean isMagic() {
        return MagicLine.startsAt(cell, start);
    }

    /** Converts an offset in the piece to a place in the cell. */
    Place at(int offset) {
        int position = Math.min(cell.length(), start + Math.max(0, offset));
        int lineStart = cell.lastIndexOf('\n', position - 1) + 1;
        String text = cell.substring(lineStart, MagicLine.lineEnd(cell, lineStart));
        return new Place(label, SourceText.line(cell, lineStart) + 1, position - lineStart, text);
    }

    /**
     * A place in a cell.
     *
     * @param label the name of the cell
     * @param line counted from 1
     * @param column counted from 0
     * @param text the whole line
     */
    record Place(String label, int line, int column, String text) {

        @Override
        public String toString() {
            return label + ", line " + line;
        }
    }
}
