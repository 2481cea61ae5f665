package grapevine.data;

import grapevine.base.Change;
import grapevine.base.Records;

/**
 * Makes each example of a table from several consecutive rows, for time series. Its shape is (rows, features), with the
 * oldest row first. No window crosses from one client to another.
 *
 * <pre>{@code
 *   new Csv(Path.of("hourly.csv"), "level").holdOutLatest("time").window(new Window(24).horizon(1))
 * }</pre>
 *
 * <p>Rows are ordered by the columns of {@code holdOutLatest}, or else as in the file. A window counts rows and not
 * time, so a note says if the time jumps. The table's {@code holdOutGroups} divides a series as {@code per} does, and a
 * test file is a series of its own. A held-out example may read rows of the training period, but a training example
 * never reads held-out rows.
 *
 * <p>{@code model.predict(file)} gives a prediction for each row that ends a whole window, which is for {@code horizon}
 * rows later. The column {@code row} of its table counts the file's rows from 0. So to forecast, end the file with the
 * last row that you know.
 *
 * @param length the number of rows, >= 1
 * @param horizon how many rows after the window's last one the label is taken, >= 0
 * @param per the column that tells several series apart, or null
 */
public record Window(int length, int horizon, String per) {

    public Window {
        Records.require(length >= 1, "Window(length) needs length >= 1, got " + length);
        Records.require(horizon >= 0, "horizon(rows) needs rows >= 0, got " + horizon);
    }

    /** So many rows, with the label of the last one. */
    public Window(int length) {
        this(length, 0, null);
    }

    /** Forecasts the label so many rows after the window. The labels within the window are then features too. */
    public Window horizon(int rows) {
        return Change.of(this, Window::horizon).to(rows);
    }

    /** Takes the rows of each value in this column, such as a patient or a sensor, for a series of their own. */
    public Window per(String column) {
        return Change.of(this, Window::per).to(TableSources.given("per(column)", column));
    }
}
