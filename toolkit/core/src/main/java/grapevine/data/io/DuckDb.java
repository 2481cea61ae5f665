package grapevine.data.io;

import grapevine.base.files.MavenJars;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.SQLException;
import java.util.Properties;

/**
 * Opens DuckDB, which decodes Parquet. Unless it is on the class path, it is fetched into a class loader of its own.
 *
 * <p>Its driver unpacks about 60 MB into Java's temporary folder, and removes them when Java ends normally. It does not
 * verify the checksums of pages, which {@code pyarrow.parquet.read_table(file, page_checksum_verification=True)} does.
 */
public final class DuckDb {
    /** The tests use the same version, from the module's pom. */
    public static final String COORDINATES = "org.duckdb:duckdb_jdbc:2.0.1.0";

    private static final String DRIVER = "org.duckdb.DuckDBDriver";
    private static final long LEAST_MEMORY = 64 << 20;

    private static Driver driver;

    private DuckDb() {}

    /** A database in so many bytes of memory, which writes no files and loads no extensions. */
    public static Connection open(String file, long bytes) throws SQLException {
        Properties settings = new Properties();
        settings.setProperty("autoinstall_known_extensions", "false");
        settings.setProperty("autoload_known_extensions", "false");
        settings.setProperty("temp_directory", "");
        settings.setProperty("threads", "1");
        settings.setProperty("memory_limit", Math.max(LEAST_MEMORY, bytes) + "B");
        settings.setProperty("jdbc_stream_results", "true");
        try {
            return driver(file).connect("jdbc:duckdb:", settings);
        } catch (LinkageError e) {
            throw new IllegalStateException(
                    file
                            + " needs DuckDB to read Parquet, got a system on which it does not start; save the table as CSV",
                    e);
        }
    }

    /** A file's path as a literal of SQL, in which no character is a wildcard. */
    public static String literal(Path file) {
        return "'"
                + file.toAbsolutePath().toString().replaceAll("[*?\\[]", "[$0]").replace("'", "''") + "'";
    }

    private static synchronized Driver driver(String file) {
        try {
            if (driver == null)
                driver = Class.forName(DRIVER, true, loader(file))
                        .asSubclass(Driver.class)
                        .getConstructor()
                        .newInstance();
            return driver;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Bug: " + e, e);
        }
    }

    private static ClassLoader loader(String file) {
        for (ClassLoader loader : new ClassLoader[] {
            DuckDb.class.getClassLoader(), Thread.currentThread().getContextClassLoader()
        }) if (loader != null && loader.getResource(DRIVER.replace('.', '/') + ".class") != null) return loader;
        String needs = file + " needs DuckDB to read Parquet, got none";
        try {
            return new URLClassLoader(
                    "duckdb", new URL[] {MavenJars.fetch(COORDINATES)}, ClassLoader.getPlatformClassLoader());
        } catch (InvocationTargetException e) {
            throw new IllegalStateException(
                    needs + " from Maven Central; try again with a network, or save the table as CSV. "
                            + e.getCause().getMessage(),
                    e.getCause());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(
                    needs + "; add " + COORDINATES + " to your program's dependencies, or with %maven to the notebook",
                    e);
        }
    }
}
