package grapevine.lab.code;

import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What a call in a user's code may do with a file, beyond writing it. */
enum FileUse {
    /** One of Java's calls that read a file. */
    READS("java/nio/file/Files\\.(read(String|All\\w+)|lines|newBufferedReader|newInputStream)\\(.*"
            + "|java/io/(FileReader|FileInputStream)\\..*"),

    /** A reader of the toolkit, a channel, or any call of a library that takes a path. */
    MAY_READ(
            "java/nio/file/Files\\.newByteChannel.*|java/(io/RandomAccessFile|util/Scanner|nio/channels/FileChannel)\\..*"
                    + "|(grapevine|tech/tablesaw)/[^.]*\\.(load|read)\\(.*"
                    + "|(?!java/|REPL/).*\\(.*L(java/nio/file/Path|java/io/File);.*\\).*"),

    /** It asks whether a file is there. */
    SEEKS("java/(nio/file/Files|io/File)\\.(exists|notExists|isRegularFile|isFile)\\(.*");

    private final Pattern calls;

    FileUse(String calls) {
        this.calls = Pattern.compile(calls);
    }

    static Stream<FileUse> of(String owner, String method, String descriptor) {
        String call = owner + "." + method + descriptor;
        return Stream.of(values()).filter(use -> use.calls.matcher(call).matches());
    }
}
