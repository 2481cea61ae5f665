package grapevine.lab.clusters;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Writes commands so that a shell passes each word on unchanged. */
enum Shell {
    POSIX,
    POWERSHELL,
    COMMAND_PROMPT;

    /** The line that runs a program, the first word, with these environment variables. */
    String command(Map<String, String> variables, List<String> words) {
        String settings = variables.entrySet().stream()
                .map(variable -> setting(variable.getKey(), variable.getValue()))
                .collect(Collectors.joining());
        String line = words.stream().map(this::quoted).collect(Collectors.joining(" "));
        if (this == POSIX && !variables.isEmpty()) return "env " + settings + line;
        return settings + (this == POWERSHELL && line.startsWith("'") ? "& " : "") + line;
    }

    private String setting(String name, String value) {
        return switch (this) {
            case POSIX -> quoted(name + "=" + value) + " ";
            case POWERSHELL -> "$env:" + name + " = " + inQuotes(value) + "; ";
            case COMMAND_PROMPT -> "set " + inQuotes(name + "=" + value) + " && ";
        };
    }

    String quoted(String word) {
        return word.matches(this == POSIX ? "[\\w/.:+=@,-]+" : "[\\w\\\\.:-]+") ? word : inQuotes(word);
    }

    private String inQuotes(String word) {
        return switch (this) {
            case POSIX -> "'" + word.replace("'", "'\\''") + "'";
            case POWERSHELL -> "'" + word.replaceAll("['‘’‚‛]", "$0$0") + "'"; // it takes all of these for quotes
            case COMMAND_PROMPT -> '"' + word + '"'; // no path on Windows contains one
        };
    }
}
