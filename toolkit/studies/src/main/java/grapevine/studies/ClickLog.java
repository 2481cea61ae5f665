package grapevine.studies;

import static grapevine.base.Records.require;
import static grapevine.lab.setup.Arguments.required;

import grapevine.base.Quoted;
import grapevine.data.tables.loading.NamedColumns;
import grapevine.studies.internal.recommendation.Names;
import grapevine.studies.internal.recommendation.Words;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.TreeSet;

/**
 * Items that can be searched for, and who clicked on which after what query: the input of a {@link GossipRanker}.
 * Immutable.
 *
 * <pre>{@code
 *   ClickLog.builder().item("Blue Train", "jazz").item("So What", "jazz").click("Ann", "jazz", "So What").build()
 *   ClickLog.builder().items(Path.of("songs.csv"), "title", "tags")
 *       .clicks(Path.of("clicks.csv"), "user", "query", "title").build()
 * }</pre>
 *
 * <p>Clicks are given oldest first. In the names of users and items letter case counts; in queries neither it nor the
 * order of words does. Files have a header, and their format is inferred as for {@link grapevine.data.Csv}.
 */
public final class ClickLog {
    private static final int MAX_SIMULATED = 1_000_000;

    final Names users, items;
    private final Map<String, SortedSet<Integer>> itemsByWord;
    private final List<Click> clicks;

    /** A user's click on an item among the results of a query. */
    public record Click(String user, String query, String item) {
        /**
         * Removes spaces around the names.
         *
         * @throws IllegalArgumentException if a name is empty, or the query has no letter or digit
         */
        public Click {
            user = Names.clean("a click", user);
            item = Names.clean("a click", item);
            words("a click", query);
        }
    }

    private ClickLog(Names users, Names items, Map<String, SortedSet<Integer>> itemsByWord, List<Click> clicks) {
        this.users = users;
        this.items = items;
        this.itemsByWord = itemsByWord;
        this.clicks = clicks;
    }

    /** Starts an empty log. */
    public static Builder builder() {
        return new Builder();
    }

    /**
     * Simulates clicks from likes. In each search, a random user picks a random item that she likes, searches for a word
     * that its name shares with another item's, and clicks on it. Likes without such a word are left out.
     *
     * @param searches from 1 to 1,000,000
     */
    public static ClickLog simulated(Map<String, ? extends Collection<String>> likes, int searches, long seed) {
        String call = "simulated(likes, searches, seed)";
        require(searches >= 1 && searches <= MAX_SIMULATED, call + " needs 1 to 1000000 searches, got " + searches);
        SortedMap<String, List<String>> liked = Names.sorted("simulated", likes);
        Builder log = new Builder();
        liked.values().stream().flatMap(List::stream).distinct().sorted().forEach(log::item);
        Map<String, List<String>> queries = new HashMap<>();
        for (String item : log.items.all())
            queries.put(
                    item,
                    Words.of(item).stream()
                            .filter(word -> log.itemsByWord.get(word).size() > 1)
                            .toList());
        liked.values().forEach(own -> own.removeIf(item -> queries.get(item).isEmpty()));
        liked.values().removeIf(List::isEmpty);
        require(!liked.isEmpty(), call + " needs items whose names share a word, got none");
        List<String> users = List.copyOf(liked.keySet());
        SplittableRandom random = new SplittableRandom(seed);
        for (int k = 0; k < searches; k++) {
            String user = any(users, random), item = any(liked.get(user), random);
            log.click(user, any(queries.get(item), random), item);
        }
        return log.build();
    }

    private static String any(List<String> choices, SplittableRandom random) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** The names of all users, in the order of their first clicks. */
    public List<String> users() {
        return users.all();
    }

    /** All clicks, oldest first. */
    public List<Click> clicks() {
        return clicks;
    }

    /** The log with only its first so many clicks, and all its users and items. */
    public ClickLog first(int count) {
        return new ClickLog(users, items, itemsByWord, clicks.subList(0, position("first", count)));
    }

    /** The clicks that {@link #first} leaves out, for {@link GossipRanker#meanReciprocalRank}. */
    public List<Click> after(int count) {
        return clicks.subList(position("after", count), clicks.size());
    }

    private int position(String method, int count) {
        require(
                count >= 0 && count <= clicks.size(),
                method + "(count) needs a count from 0 to " + clicks.size() + ", got " + count);
        return count;
    }

    /** The words of a query, of which it needs at least one. */
    static List<String> words(String call, String query) {
        List<String> words = query == null ? List.of() : Words.of(query);
        if (words.isEmpty())
            throw new IllegalArgumentException(
                    call + " needs a query with a letter or digit, got \"" + Quoted.of(query) + "\"");
        return words;
    }

    /** The items that have all these words in their names or tags. */
    SortedSet<Integer> matching(List<String> words) {
        SortedSet<Integer> none = new TreeSet<>(), found = new TreeSet<>(itemsByWord.getOrDefault(words.get(0), none));
        for (String word : words) found.retainAll(itemsByWord.getOrDefault(word, none));
        return found;
    }

    @Override
    public String toString() {
        return clicks.size() + " clicks of " + users.size() + " users on " + items.size() + " items";
    }

    /** Collects items, and then the clicks on them. */
    public static final class Builder {
        private final Names users = new Names(List.of()), items = new Names(List.of());
        private final Map<String, SortedSet<Integer>> itemsByWord = new HashMap<>();
        private final List<Click> clicks = new ArrayList<>();

        private Builder() {}

        /** Adds an item, which is found by the words of its name and tags. An item that is added again gains tags. */
        public Builder item(String name, String... tags) {
            List<String> words = new ArrayList<>(Words.of(Names.clean("item(name, tags)", name)));
            for (String tag : required("item", tags)) words.addAll(Words.of(required("item", tag)));
            int item = items.add(Names.clean("item(name, tags)", name));
            for (String word : words)
                itemsByWord.computeIfAbsent(word, first -> new TreeSet<>()).add(item);
            return this;
        }

        /** Reads items from a CSV file, given the column of their names and those with tags, whose cells may be empty. */
        public Builder items(Path file, String name, String... tags) {
            List<String> columns = new ArrayList<>(List.of(required("items", name)));
            for (String tag : required("items", tags)) columns.add(required("items", tag));
            NamedColumns table = NamedColumns.of(required("items", file), columns);
            List<String> names = table.identifiers(name);
            names.forEach(this::item);
            for (String column : tags) {
                List<String> cells = table.cells(column);
                for (int r = 0; r < names.size(); r++) item(names.get(r), cells.get(r));
            }
            return this;
        }

        /** Adds a click on an item that has been added. */
        public Builder click(String user, String query, String item) {
            add("click(user, query, item)", user, query, item);
            return this;
        }

        /** Reads clicks on items that have been added from a CSV file, oldest first, given the names of its columns. */
        public Builder clicks(Path file, String user, String query, String item) {
            List<String> columns = Names.columns("clicks(file, user, query, item)", 3, 3, user, query, item);
            NamedColumns table = NamedColumns.of(required("clicks", file), columns);
            List<String> who = table.identifiers(user),
                    queries = table.identifiers(query),
                    clicked = table.identifiers(item);
            for (int r = 0; r < who.size(); r++)
                add("click " + (r + 1) + " of " + file.getFileName(), who.get(r), queries.get(r), clicked.get(r));
            return this;
        }

        private void add(String call, String user, String query, String item) {
            String name = Names.clean(call, user);
            words(call, query);
            if (items.find(Names.clean(call, item)) < 0)
                throw new IllegalArgumentException(call + " needs a known item, got " + Quoted.of(item)
                        + "; first call item(name, tags) or items(file, name, tags)");
            users.add(name);
            clicks.add(new Click(name, query, item));
        }

        /** The log so far, which needs a click. */
        public ClickLog build() {
            require(!clicks.isEmpty(), "build() needs at least 1 click, got none; call click(user, query, item)");
            Map<String, SortedSet<Integer>> index = new HashMap<>();
            itemsByWord.forEach((word, found) -> index.put(word, new TreeSet<>(found)));
            return new ClickLog(new Names(users.all()), new Names(items.all()), index, List.copyOf(clicks));
        }

        @Override
        public String toString() {
            return "a builder with " + items.size() + " items and " + clicks.size() + " clicks; call build()";
        }
    }
}
