package grapevine.pretrained.internal.hub;

import grapevine.base.Quoted;
import grapevine.base.files.UserCache;
import grapevine.data.DataFolder;
import grapevine.data.io.HubEndpoint;
import grapevine.data.io.Reading;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The environment variables of the hub's Python client. A system property of the same name takes precedence. */
public final class HubSettings {
    private static final long MAX_SECONDS = 86_400;
    private static final Pattern VARIABLE =
            Pattern.compile("\\$\\w+|\\$\\{\\w+}" + (File.separatorChar == '\\' ? "|%\\w+%" : ""));

    private final UnaryOperator<String> variables;

    /** Those of this process. */
    public HubSettings() {
        this(name -> System.getProperty(name, System.getenv(name)));
    }

    HubSettings(UnaryOperator<String> variables) {
        this.variables = variables;
    }

    /** The first of some variables that is set. */
    private Optional<String> variable(String... names) {
        return Stream.of(names)
                .map(variables)
                .filter(value -> value != null && !value.isBlank())
                .map(String::strip)
                .findFirst();
    }

    boolean isTrue(String... names) {
        return Set.of("1", "ON", "YES", "TRUE")
                .contains(variable(names).orElse("").toUpperCase(Locale.ROOT));
    }

    /** As in Python, a leading ~ is the home folder, and variables that are set give their values. */
    private Optional<Path> path(String... names) {
        return variable(names)
                .map(path -> path.equals("~") || path.startsWith("~/") ? UserCache.home() + path.substring(1) : path)
                .map(path -> Path.of(VARIABLE.matcher(path).replaceAll(found -> {
                    String value = variables.apply(found.group().replaceAll("\\W", ""));
                    return Matcher.quoteReplacement(value == null ? found.group() : value);
                })));
    }

    private Path home() {
        return path("HF_HOME").orElseGet(() -> path("XDG_CACHE_HOME")
                .orElseGet(() -> UserCache.home().resolve(".cache"))
                .resolve("huggingface"));
    }

    /** The folder of all downloaded models. */
    Path cache() {
        return path("HF_HUB_CACHE", "HUGGINGFACE_HUB_CACHE").orElseGet(() -> home().resolve("hub"));
    }

    /** The setting that forbids downloads, if one does. */
    Optional<String> offline() {
        if (isTrue("HF_HUB_OFFLINE", "TRANSFORMERS_OFFLINE")) return Optional.of("HF_HUB_OFFLINE");
        return DataFolder.offline() ? Optional.of("grapevine.offline") : Optional.empty();
    }

    /** How long the hub may take to describe a file. */
    Duration headTimeout() {
        return seconds("HF_HUB_ETAG_TIMEOUT", 30);
    }

    /** How long it may send nothing during a download. */
    Duration downloadTimeout() {
        return seconds("HF_HUB_DOWNLOAD_TIMEOUT", 60);
    }

    private Duration seconds(String name, int otherwise) {
        String value = variable(name).orElse(Integer.toString(otherwise));
        if (!value.matches("[1-9]\\d{0,17}"))
            throw new IllegalArgumentException(name + " needs whole seconds >= 1, got " + Quoted.of(value));
        return Duration.ofSeconds(Math.min(MAX_SECONDS, Long.parseLong(value)));
    }

    /** The hub's address, without a slash at its end. */
    URI endpoint() {
        return HubEndpoint.of(variables.apply("HF_ENDPOINT"));
    }

    /** The token of the profile HF_PROFILE, or else that in HF_TOKEN, or else the one that {@code hf auth login} has stored. */
    Optional<String> token() {
        if (isTrue("HF_HUB_DISABLE_IMPLICIT_TOKEN")) return Optional.empty();
        Path file = path("HF_TOKEN_PATH").orElseGet(() -> home().resolve("token"));
        Optional<String> profile = variable("HF_PROFILE");
        Optional<String> token = profile.isPresent()
                ? text(file.resolveSibling("stored_tokens")).flatMap(all -> ofProfile(profile.get(), all))
                : variable("HF_TOKEN", "HUGGING_FACE_HUB_TOKEN").or(() -> text(file));
        if (token.isPresent() && !token.get().matches("[!-~]+")) // Java's own error would show the token
        throw new IllegalArgumentException("HF_TOKEN needs printable ASCII characters without spaces, got others");
        return token;
    }

    /** Finds it in the text of an INI file, which has a section for each login. */
    private static Optional<String> ofProfile(String profile, String tokens) {
        Matcher entry = Pattern.compile("(?m)^\\[oauth-" + Pattern.quote(profile) + "][^\\[]*?^hf_token *[=:] *(\\S+)")
                .matcher(tokens);
        return entry.find() ? Optional.of(entry.group(1)) : Optional.empty();
    }

    private static Optional<String> text(Path file) {
        if (!Files.isRegularFile(file)) return Optional.empty();
        try {
            return Optional.of(new String(Files.readAllBytes(file), StandardCharsets.UTF_8).strip())
                    .filter(token -> !token.isEmpty());
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "the hub needs a readable token file, got " + Reading.reason(e) + "; set HF_TOKEN_PATH", e);
        }
    }
}
