package grapevine.data;

import com.google.gson.Gson;
import com.google.gson.JsonParseException;
import com.google.gson.reflect.TypeToken;
import grapevine.base.Quoted;
import grapevine.data.io.Memory;
import grapevine.data.io.Reading;
import grapevine.data.io.Remote;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Deezer Romania: 41,773 users of a music service, with 125,826 friendships and 252,132 likes of 84 genres. It is no
 * {@link Source}, since it has no examples with labels.
 *
 * <pre>{@code
 *   var deezer = new Deezer();
 *   SocialNetwork.of(deezer.friends(), deezer.likes())
 * }</pre>
 *
 * <p>Rozemberczki, Davies, Sarkar, Sutton: GEMSEC: Graph Embedding with Self Clustering, 2019. MIT licence. Files:
 * {@code deezer-ro/RO_edges.csv} and {@code RO_genres.json}, original or gzip'ed.
 */
public record Deezer() {
    private static final String FOLDER =
            "https://raw.githubusercontent.com/benedekrozemberczki/datasets/b9870cfefbd7/deezer/RO/";
    private static final Pattern EDGE = Pattern.compile("(\\d+),(\\d+)");

    /** The friends of each user. Users are named by numbers, and every friendship is listed for both. */
    public Map<String, List<String>> friends() {
        return Memory.recall(List.of(this, DataFolder.path(), "friends"), Deezer::readFriends);
    }

    /** The genres that each user likes. */
    public Map<String, List<String>> likes() {
        return Memory.recall(List.of(this, DataFolder.path(), "likes"), Deezer::readLikes);
    }

    private static Map<String, List<String>> readFriends() {
        Path file = fetch("RO_edges.csv", "90cf9ade81aaac852f4aca3a5b2d023f0eff8f97089be28e4eaa0cd7518a81a1");
        List<String> lines = Reading.lines(file);
        if (lines.size() < 2 || !lines.get(0).equals("node_1,node_2"))
            throw DataFolder.broken(file, "rows with the columns node_1 and node_2", "none");
        Map<String, List<String>> friends = new LinkedHashMap<>();
        for (String line : lines.subList(1, lines.size())) {
            Matcher edge = EDGE.matcher(line);
            if (!edge.matches()) throw DataFolder.broken(file, "two numbers in every row", Quoted.of(line));
            friends.computeIfAbsent(edge.group(1), user -> new ArrayList<>()).add(edge.group(2));
            friends.computeIfAbsent(edge.group(2), user -> new ArrayList<>()).add(edge.group(1));
        }
        return unmodifiable(friends);
    }

    private static Map<String, List<String>> readLikes() {
        Path file = fetch("RO_genres.json", "97ec1f3e4ded9fbbbfdbf5d4bf21c0c592d8d52f3797b1d95dd25d8e05c00bf9");
        String needs = "a list of genres for each user";
        try (Reader reader = Reading.reader(file)) {
            Map<String, List<String>> likes =
                    new Gson().fromJson(reader, new TypeToken<Map<String, List<String>>>() {});
            if (likes == null || likes.values().stream().anyMatch(genres -> genres == null || genres.contains(null)))
                throw DataFolder.broken(file, needs, "none");
            return unmodifiable(likes);
        } catch (JsonParseException e) {
            throw DataFolder.broken(file, needs, Quoted.of(String.valueOf(e.getMessage())));
        } catch (IOException e) {
            throw Reading.unreadable(file, e);
        }
    }

    private static Path fetch(String name, String sha256) {
        return DataFolder.fetch(
                "deezer-ro/" + name, new Remote("Deezer", "MIT licence", "SHA-256:" + sha256, 5, FOLDER + name));
    }

    private static Map<String, List<String>> unmodifiable(Map<String, List<String>> lists) {
        Map<String, List<String>> copy = new LinkedHashMap<>();
        lists.forEach((user, list) -> copy.put(user, List.copyOf(list)));
        return Collections.unmodifiableMap(copy);
    }
}
