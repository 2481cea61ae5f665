package grapevine.data;

import grapevine.base.Quoted;
import grapevine.data.io.Memory;
import grapevine.data.io.PublishedFiles;
import grapevine.data.io.Reading;
import grapevine.data.io.Remote;
import grapevine.data.privacy.PublicData;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;

/**
 * Banking77: 10,003 + 3,080 questions of a bank's customers, each with one of 77 intents.
 *
 * <pre>{@code
 *   Experiment.ring(8).data(new Banking77())                                                           // word counts
 *   Experiment.ring(8).data(new Features(new Banking77(), "sentence-transformers/all-MiniLM-L6-v2"))   // embeddings
 * }</pre>
 *
 * <p>Casanueva, Temcinas, Gerz, Henderson, Vulic: Efficient Intent Detection with Dual Sentence Encoders, 2020. CC BY
 * 4.0. Files: {@code banking77/train.csv} and {@code test.csv}, original or gzip'ed.
 */
public record Banking77() implements TextSource, PublicData {
    private static final String NAME = "Banking77", TERMS = "CC BY 4.0";
    private static final String REPOSITORY = "https://raw.githubusercontent.com/PolyAI-LDN/task-specific-datasets/";
    private static final Map<String, String> CHECKSUMS = Map.of(
            "train.csv",
            "SHA-256:b06e26ac675513959a63135f11b94ea7786ed02da65db93a5650d8838cbc664b",
            "test.csv",
            "SHA-256:d12d6e3bc4c3103966ae786dc435913c0c563dfa328f5a3646d0e62cfeeb474d");

    @Override
    public String licence() {
        return TERMS;
    }

    @Override
    public Texts texts() {
        return Memory.recall(List.of(this, DataFolder.path()), Banking77::read);
    }

    private static Texts read() {
        List<CSVRecord> train = rows("train.csv");
        List<CSVRecord> test = rows("test.csv");
        List<String> classes =
                train.stream().map(row -> row.get(1)).distinct().sorted().toList();
        return new Texts(NAME, classes, List.of(), examples(train, classes), examples(test, classes));
    }

    private static List<CSVRecord> rows(String name) {
        Path file = DataFolder.fetch(
                "banking77/" + name,
                new Remote(
                        NAME,
                        TERMS,
                        CHECKSUMS.get(name),
                        2,
                        REPOSITORY + "57ec275d8078/banking_data/" + name,
                        REPOSITORY + "master/banking_data/" + name));
        try (BufferedReader reader = Reading.reader(file);
                CSVParser parser = CSVFormat.DEFAULT.parse(reader)) {
            List<CSVRecord> rows = parser.getRecords();
            if (rows.isEmpty()
                    || !rows.get(0).toList().equals(List.of("text", "category"))
                    || rows.stream().anyMatch(row -> row.size() != 2))
                throw DataFolder.broken(file, "the columns text and category in every row", "others");
            return rows.subList(1, rows.size());
        } catch (UncheckedIOException e) { // thrown by the parser within rows
            throw Reading.unreadable(file, e.getCause());
        } catch (IOException e) {
            throw Reading.unreadable(file, e);
        }
    }

    private static List<Texts.Example> examples(List<CSVRecord> rows, List<String> classes) {
        for (CSVRecord row : rows)
            if (!classes.contains(row.get(1)))
                throw DataFolder.broken(NAME, "the categories of train.csv", Quoted.of(row.get(1)));
        return rows.stream()
                .map(row -> new Texts.Example(row.get(0), classes.indexOf(row.get(1))))
                .toList();
    }

    @PublishedFiles.Deviations
    List<String> deviations(int examples) {
        return PublishedFiles.compare(DataFolder.path(), "banking77", CHECKSUMS);
    }
}
