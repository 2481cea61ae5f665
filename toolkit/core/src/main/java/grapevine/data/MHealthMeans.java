package grapevine.data;

import grapevine.base.Records;
import grapevine.data.io.Memory;
import grapevine.data.privacy.PublicData;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * MHEALTH, averaged: twelve activities to be recognised from 23 body sensors, each as its mean over 0.64 seconds.
 *
 * <p>The rows of {@link MHealth}, which leaves out those without an activity, are cut into windows of 32 for each
 * person, without overlap. An example is the mean of a window, with the label of its first row. So a window may span
 * two activities, and a person's last one may be shorter. There are 10,729 examples. They are split by person and
 * standardised as in {@link MHealth}. Averaging removes noise and most of the rhythm of a motion, so a result on these
 * data is not one on MHEALTH.
 *
 * <p>The means are computed from the original logs if the data folder has them. Otherwise they are read from {@code
 * mhealth/means-of-32/mHealth_subject1.means-of-32.tsv} and so on, which have the columns of the logs. If there are
 * neither, the logs are downloaded. Means are rounded to two decimals, so that both ways give the same data.
 *
 * @param test the people whose data are for testing, from 1 to 10
 */
public record MHealthMeans(List<Integer> test) implements Source, PublicData {
    private static final String NAME = "MHEALTH, means of 32 rows";
    private static final String FILE = "mhealth/means-of-32/mHealth_subject%d.means-of-32.tsv";
    private static final int WINDOW = 32;

    /** The significant digits of the files of means. The logs have five. */
    private static final int DIGITS = 7;

    /** The number of means of each person in the real data. */
    private static final List<Integer> ROWS = List.of(1100, 1111, 1106, 1104, 1061, 1007, 1071, 1042, 1074, 1053);

    /** Tests on the people 9 and 10. */
    public MHealthMeans() {
        this(List.of(9, 10));
    }

    public MHealthMeans {
        test = MHealth.people("MHealthMeans", test);
    }

    @Override
    public String licence() {
        return new MHealth().licence();
    }

    @Override
    public Dataset load() {
        return Memory.recall(List.of(this, DataFolder.path()), this::read);
    }

    private Dataset read() {
        boolean means = IntStream.rangeClosed(1, MHealth.SUBJECTS)
                .allMatch(subject -> file(subject).isPresent());
        if (means && !MHealth.hasAll(MHealth.LOG))
            return MHealth.split(test, NAME, subject -> means(readMeans(subject), 1));
        var logs = MHealth.logs();
        return MHealth.split(test, NAME, subject -> means(logs.apply(subject), WINDOW));
    }

    private static Optional<Path> file(int subject) {
        return DataFolder.find(String.format(Locale.ROOT, FILE, subject));
    }

    private static Table readMeans(int subject) {
        Path file = file(subject).orElseThrow();
        Table rows = MHealth.LOG_FORMAT.read(file);
        int most = ROWS.get(subject - 1);
        Records.require(
                rows.size() <= most,
                file.getFileName() + " needs at most " + most + " means, got " + rows.size()
                        + " rows; an original log belongs in mhealth/"
                        + String.format(Locale.ROOT, MHealth.LOG, subject));
        return rows;
    }

    /** Rejects a file of means under the name of a log, which has 32 times as many rows for the twelve activities. */
    static void rejectAsLog(Path file, int subject, Table rows) {
        Records.require(
                rows.size() != ROWS.get(subject - 1)
                        || Set.copyOf(rows.labels()).size() < MHealth.CLASSES.size(),
                file.getFileName() + " needs the original rows, got " + rows.size() + " means of 32 rows; move it to "
                        + String.format(Locale.ROOT, FILE, subject) + ", and use new MHealthMeans()");
    }

    /**
     * The rounded means of windows of this many rows. The seventh digit of a mean often depends on the order of the
     * summation; the second decimal of the real means does not.
     */
    private static Table means(Table table, int window) {
        Table means = new Table();
        for (int first = 0; first < table.size(); first += window) {
            List<float[]> rows = table.rows().subList(first, Math.min(first + window, table.size()));
            float[] mean = new float[rows.get(0).length];
            for (int column = 0; column < mean.length; column++) {
                double sum = 0;
                for (float[] row : rows) sum += significant(row[column]);
                mean[column] = (float) (Math.round(100 * significant(sum / rows.size())) / 100.0);
            }
            means.add(mean, table.labels().get(first));
        }
        return means;
    }

    /** Rounds to seven significant digits, which also turns a float back into the decimal number of its file. */
    private static double significant(double number) {
        if (number == 0) return 0;
        double scale = Math.pow(10, DIGITS - 1 - Math.floor(Math.log10(Math.abs(number))));
        return Math.rint(number * scale) / scale;
    }
}
