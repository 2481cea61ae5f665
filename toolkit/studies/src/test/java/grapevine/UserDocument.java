package grapevine;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A page, a notebook or the sample program.
 *
 * @param name its path in the project
 * @param cells its Java, in order
 * @param markdown its text
 */
record UserDocument(String name, List<String> cells, String markdown) {
    private static final Pattern LOAD = Pattern.compile("(?m)^%load (\\S+)$");

    /** The README, the manual and the notebooks of a project. The page on upgrading shows earlier calls, and is left out. */
    static List<UserDocument> all(Path root) throws IOException {
        List<UserDocument> documents = new ArrayList<>();
        List<String> program = new ArrayList<>();
        for (String part : List.of("README.md", "docs", "notebooks"))
            try (Stream<Path> files = Files.walk(root.resolve(part))) {
                for (Path file : files.sorted().toList()) {
                    String name = root.relativize(file).toString();
                    if (name.endsWith(".ipynb")) documents.add(notebook(name, file));
                    if (name.endsWith(".java")) program.add(Files.readString(file));
                    if (name.endsWith(".md") && !name.endsWith("upgrading.md")) documents.add(page(name, file));
                }
            }
        documents.add(new UserDocument("docs/library/**/*.java", program, ""));
        return documents;
    }

    private static UserDocument page(String name, Path file) throws IOException {
        String markdown = Files.readString(file);
        return new UserDocument(name, CellCompiler.cellsOf(markdown), markdown);
    }

    /** Its cells include the scripts that they load, and the solutions of exercises. */
    private static UserDocument notebook(String name, Path file) throws IOException {
        List<String> cells = new ArrayList<>();
        StringBuilder markdown = new StringBuilder();
        JsonObject notebook = JsonParser.parseString(Files.readString(file)).getAsJsonObject();
        for (JsonElement element : notebook.getAsJsonArray("cells")) {
            JsonObject cell = element.getAsJsonObject();
            String source = text(cell.get("source"));
            if (!cell.get("cell_type").getAsString().equals("code")) {
                markdown.append(source).append('\n');
                continue;
            }
            for (Matcher load = LOAD.matcher(source); load.find(); )
                cells.add(Files.readString(file.resolveSibling(load.group(1))));
            cells.add(source);
            JsonElement solution = cell.getAsJsonObject("metadata").get("solution");
            if (solution != null) cells.add(text(solution));
        }
        return new UserDocument(name, cells, markdown.toString());
    }

    /** Jupyter writes a text as one string, or as a list of lines. */
    private static String text(JsonElement json) {
        return json.isJsonArray()
                ? json.getAsJsonArray().asList().stream()
                        .map(JsonElement::getAsString)
                        .collect(Collectors.joining())
                : json.getAsString();
    }

    UserDocument replace(String old, String replacement) {
        return new UserDocument(
                name,
                cells.stream().map(cell -> cell.replace(old, replacement)).toList(),
                markdown.replace(old, replacement));
    }
}
