package grapevine.kernel.internal.launch;

import java.io.File;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.stream.Collectors;

/**
 * Calls a main class with arguments that Windows' code page cannot spell, and so {@code java.exe} cannot read. The
 * launcher's {@code code_page.py} encodes them, and may replace the class path by one jar whose manifest lists it.
 */
public final class EncodedCommand {
    private static final String CLASS_PATH = "java.class.path";

    private EncodedCommand() {}

    /**
     * Runs the command.
     *
     * @param args the main class, and then its arguments, percent-encoded in UTF-8
     */
    public static void main(String[] args) throws Throwable {
        System.setProperty(CLASS_PATH, withListedJars(System.getProperty(CLASS_PATH)));
        String[] decoded = Arrays.stream(args)
                .skip(1)
                .map(argument -> URLDecoder.decode(argument, StandardCharsets.UTF_8))
                .toArray(String[]::new);
        Class<?> command = Class.forName(args[0]); // as for java.exe, it need not be public
        MethodHandles.privateLookupIn(command, MethodHandles.lookup())
                .findStatic(command, "main", MethodType.methodType(void.class, String[].class))
                .invokeExact(decoded);
    }

    /**
     * Appends the jars that the manifest lists, for code that searches the class path. The listing jar stays first, so
     * that processes which are given this class path, such as peers, find the jars through it.
     */
    private static String withListedJars(String classPath) throws IOException {
        if (classPath.contains(File.pathSeparator)) return classPath;
        try (JarFile jar = new JarFile(classPath)) {
            String listed = jar.getManifest().getMainAttributes().getValue(Attributes.Name.CLASS_PATH);
            return Arrays.stream(listed.split(" "))
                    .map(address -> new File(URI.create(address)).getPath())
                    .collect(Collectors.joining(File.pathSeparator, classPath + File.pathSeparator, ""));
        }
    }
}
