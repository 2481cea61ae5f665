package grapevine.data;

import grapevine.base.Records;
import grapevine.data.io.Memory;
import grapevine.data.io.PublishedFiles;
import grapevine.data.io.Remote;
import grapevine.data.privacy.PublicData;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * MHEALTH: ten people, twelve activities, 23 body sensors at 50 Hz; one example is one moment.
 *
 * <p>Training and testing are split by person, so models are tested on people they have never seen. Moments without an
 * activity (label 0) are left out. Features are standardised by the mean and deviation of the training rows.
 * {@link #subjects()} names the person of each training example, so {@link BySubject} can give each client its own
 * people.
 *
 * <p>If the folder has no original logs, but CSV files with six of the columns
 * ({@code mHealth_subject1.partial-6of23.csv}), those are used, and the data set's name is "MHEALTH, 6 of 23 columns".
 * {@link MHealthMeans} has a 32nd of the rows, with all columns.
 *
 * <p>Banos et al.: mHealthDroid: A Novel Framework for Agile Development of Mobile Health Applications, IWAAL 2014,
 * <a href="https://doi.org/10.24432/C5TW22">10.24432/C5TW22</a>. CC BY 4.0. Files: {@code mHealth_subject1.log} to
 * {@code mHealth_subject10.log} in {@code mhealth/MHEALTHDATASET/} or {@code mhealth/}, original or gzip'ed.
 *
 * @param test the people whose data are for testing, from 1 to 10
 */
public record MHealth(List<Integer> test) implements Source, PublicData {
    static final int SUBJECTS = 10;
    /** The activities in the order of their labels, from 1. */
    static final List<String> CLASSES = List.of(
            "standing",
            "sitting",
            "lying",
            "walking",
            "climbing stairs",
            "waist bends",
            "raising arms",
            "bending knees",
            "cycling",
            "jogging",
            "running",
            "jumping");

    private static final Remote REMOTE = new Remote(
            "MHEALTH",
            "CC BY 4.0; cite Banos et al. 2014",
            "",
            400,
            "https://archive.ics.uci.edu/static/public/319/mhealth+dataset.zip");
    private static final List<String> SUMS = List.of(
            "da8d1bbf644a206886333f945a1dd7fe5081382b3bb3ee42821f08ad765732e4",
            "20e288750fe9f4f0495686fabf1500bfe655a549f0d2c3a9be5aa6456461b8f1",
            "90ead135c9fa9f1188e3b1f7afc0c95899a0614a15917cf3590f52923d6e03fd",
            "3b66f87a292f4cc457aea18cb7e15a10c18055c803df27f5284c6a1c5751a469",
            "380e526a85bde64baebd1d1a2478c4cfad947a4ab994c8b39b8dcda195f78a30",
            "4b8bc81186229e096937f37f9ae070017ee653005b21f88fcd0504e9195f8926",
            "5e372b2fad64a3ebaadd103ec09cde68d448ef5b707b010d02f438b8b9203b1f",
            "c6ddb8926be4c193890a28cc84cafe35c16a4bc14f23c3e696d504643652a61b",
            "fa68f90a9dfeda47abce41ebc1dec8ce55f66dc56d513ab90a6ae20ad045f2c9",
            "382d3d7b58e1fe24679fb241fd7e48ce1992757f6b1b237a56cd660e8f1fabda");
    static final String LOG = "mHealth_subject%d.log", PARTIAL = "mHealth_subject%d.partial-6of23.csv";
    static final Delimited LOG_FORMAT = new Delimited("", Pattern.compile("\\s+"), 0, 23, MHealth::activity, "0 to 12");
    private static final Delimited PARTIAL_FORMAT = new Delimited(
            "row,acc_chest_x,acc_chest_y,acc_chest_z,gyro_right_arm_x,gyro_right_arm_y,gyro_right_arm_z,window_label",
            Pattern.compile(","),
            1,
            6,
            MHealth::activity,
            "0 to 12");

    /** Tests on the people 9 and 10. */
    public MHealth() {
        this(List.of(9, 10));
    }

    public MHealth {
        test = people("MHealth", test);
    }

    /** The people for testing in order, if some remain for training. */
    static List<Integer> people(String source, List<Integer> test) {
        String needs = source + "(test) needs 1 to 9 of the people 1 to 10, got ";
        Records.require(test != null && !test.stream().anyMatch(Objects::isNull), needs + "null");
        test = test.stream().distinct().sorted().toList();
        boolean people = test.stream().allMatch(person -> person >= 1 && person <= SUBJECTS);
        Records.require(
                people && !test.isEmpty() && test.size() < SUBJECTS,
                needs + test + "; new " + source + "() tests with 9 and 10");
        return test;
    }

    @Override
    public String licence() {
        return REMOTE.terms();
    }

    @Override
    public Dataset load() {
        return Memory.recall(List.of(this, DataFolder.path()), this::read);
    }

    /** The person, from 1 to 10, of each training example. */
    public List<Integer> subjects() {
        return Arrays.stream(load().train().subjects()).boxed().toList();
    }

    private Dataset read() {
        if (!hasAll(LOG) && hasAll(PARTIAL)) {
            List<Path> files = files(PARTIAL);
            return split(test, "MHEALTH, 6 of 23 columns", subject -> PARTIAL_FORMAT.read(files.get(subject - 1)));
        }
        return split(test, "MHEALTH", logs());
    }

    /** A reader of each person's original log; the logs are downloaded if they are missing. */
    static IntFunction<Table> logs() {
        DataFolder.unpack("mhealth", REMOTE, checksums(), () -> hasAll(LOG));
        List<Path> files = files(LOG);
        if (files.size() < SUBJECTS)
            throw DataFolder.none("mhealth/" + String.format(Locale.ROOT, LOG, files.size() + 1));
        return subject -> {
            Table rows = LOG_FORMAT.read(files.get(subject - 1));
            MHealthMeans.rejectAsLog(files.get(subject - 1), subject, rows);
            return rows;
        };
    }

    private static Map<String, String> checksums() {
        Map<String, String> sums = new HashMap<>();
        for (int i = 0; i < SUBJECTS; i++) sums.put(String.format(Locale.ROOT, LOG, i + 1), "SHA-256:" + SUMS.get(i));
        return sums;
    }

    /** The rows of all people, split by person. */
    static Dataset split(List<Integer> test, String name, IntFunction<Table> rowsOf) {
        Table training = new Table(), testing = new Table();
        for (int subject = 1; subject <= SUBJECTS; subject++)
            (test.contains(subject) ? testing : training).addAll(rowsOf.apply(subject), subject);
        return training.with(testing, name, CLASSES);
    }

    static boolean hasAll(String name) {
        return files(name).size() == SUBJECTS;
    }

    /** The files of all people that have one. */
    private static List<Path> files(String name) {
        return IntStream.rangeClosed(1, SUBJECTS)
                .mapToObj(subject -> String.format(Locale.ROOT, name, subject))
                .flatMap(file -> DataFolder.find("mhealth/MHEALTHDATASET/" + file, "mhealth/" + file).stream())
                .toList();
    }

    private static int activity(String label) {
        int k = label.matches("\\d|1[0-2]") ? Integer.parseInt(label) : -1;
        return k == 0 ? Delimited.LEAVE_OUT : k < 0 ? -1 : k - 1;
    }

    @PublishedFiles.Deviations
    List<String> deviations(int examples) {
        return PublishedFiles.compare(DataFolder.path(), "mhealth", checksums());
    }
}
