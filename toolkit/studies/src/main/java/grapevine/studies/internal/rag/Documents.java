package grapevine.studies.internal.rag;

import static grapevine.base.Records.require;

import grapevine.base.Notice;
import grapevine.base.Quoted;
import grapevine.data.formats.FileTree;
import grapevine.data.io.Reading;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Reads folders of documents, and splits a document into passages. */
public final class Documents {
    private static final int MAX_WORDS = 180; // of a passage; about the 256 tokens that MiniLM reads
    private static final int COPIES = 64; // bytes of memory for each byte of text
    private static final Pattern EMPTY_LINE = Pattern.compile("\\n\\h*+\\n"), SPACES = Pattern.compile("[\\s\\h]++");
    private static final Pattern SENTENCE_END = Pattern.compile("(?<=[.!?]) (?!\\p{Ll})|(?<=[。！？])");

    private Documents() {}

    /** The texts in each subfolder, by the names of the subfolder and of the file within it. */
    public static Map<String, Map<String, String>> read(Path folder) {
        require(
                folder != null && Files.isDirectory(folder),
                "DecentralizedRag.of(folder) needs a folder with a subfolder for each source, got none at " + folder);
        Map<String, Map<String, String>> sources = new LinkedHashMap<>();
        List<Path> others = new ArrayList<>();
        long bytes = 0, most = Runtime.getRuntime().maxMemory() / COPIES;
        for (Path source : FileTree.children(folder)) {
            if (!Files.isDirectory(source)) {
                others.add(source);
                continue;
            }
            Map<String, String> texts = new LinkedHashMap<>();
            for (Path file : FileTree.files(source)) {
                if (!FileTree.name(file).matches("(?is)[^~].*\\.(txt|md)") || !Files.isRegularFile(file)) {
                    others.add(file);
                    continue;
                }
                bytes += file.toFile().length();
                require(
                        bytes <= most,
                        "DecentralizedRag.of(folder) needs at most " + most + " bytes of text, got more in " + folder
                                + "; take less, or give Java more memory with -Xmx");
                texts.put(relative(source, file), Reading.text(file, relative(folder, file)));
            }
            require(
                    !texts.isEmpty(),
                    "the source " + Quoted.of(FileTree.name(source)) + " needs a .txt or .md file, got none");
            sources.put(FileTree.name(source), texts);
        }
        require(
                !sources.isEmpty(),
                "DecentralizedRag.of(folder) needs a subfolder for each source, got none in " + folder);
        if (!others.isEmpty())
            Notice.UNREAD_FILES.print("Only .txt and .md files in subfolders are read; left out "
                    + relative(folder, others.get(0))
                    + (others.size() > 1 ? " and " + (others.size() - 1) + " more" : ""));
        return sources;
    }

    private static String relative(Path folder, Path file) {
        return folder.relativize(file).toString().replace(file.getFileSystem().getSeparator(), "/");
    }

    /** The paragraphs, with single spaces. A long one is split after a sentence if it has one. */
    public static List<String> passages(String document) {
        List<String> passages = new ArrayList<>();
        for (String paragraph : EMPTY_LINE.split(document.replaceAll("\\R", "\n"), -1)) {
            String text = SPACES.matcher(paragraph).replaceAll(" ");
            int[] words = Words.WORD
                    .matcher(text)
                    .results()
                    .mapToInt(MatchResult::start)
                    .toArray();
            for (int from = 0, word = 0; word < words.length; ) {
                int to = word + MAX_WORDS < words.length
                        ? end(text, words[word + 1], words[word + MAX_WORDS])
                        : text.length();
                passages.add(text.substring(from, to).strip());
                from = to;
                while (word < words.length && words[word] < to) word++;
            }
        }
        return passages;
    }

    /** The last start of a sentence between two places, or else the second. */
    private static int end(String text, int from, int to) {
        return SENTENCE_END
                .matcher(text)
                .region(from, to)
                .useTransparentBounds(true)
                .results()
                .mapToInt(MatchResult::end)
                .max()
                .orElse(to);
    }

    static List<String> sentences(String passage) {
        return List.of(SENTENCE_END.split(passage, -1));
    }
}
