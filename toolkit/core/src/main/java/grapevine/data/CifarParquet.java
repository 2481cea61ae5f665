package grapevine.data;

import grapevine.data.io.DuckDb;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import javax.imageio.ImageIO;
import javax.imageio.ImageReader;
import javax.imageio.stream.ImageInputStream;
import javax.imageio.stream.MemoryCacheImageInputStream;

/** Turns CIFAR as Hugging Face stores it, with a PNG image in each row of a Parquet file, into its binary records. */
final class CifarParquet {
    private static final int SIDE = 32, PLANE = SIDE * SIDE;
    private static final long MEMORY = 1L << 30; // DuckDB's limit, which leaves room for all images in one row group

    private CifarParquet() {}

    /**
     * Fills the files in turn, each with the same number of rows.
     *
     * @param labels the columns whose values come before the pixels
     */
    static void decode(Path parquet, List<String> labels, int rowsPerFile, List<Path> files) throws IOException {
        ImageReader png = ImageIO.getImageReadersByFormatName("png").next();
        try (Connection database = DuckDb.open(parquet.getFileName().toString(), MEMORY);
                Statement sql = database.createStatement();
                ResultSet rows = sql.executeQuery("SELECT img.bytes, " + String.join(", ", labels)
                        + " FROM read_parquet(" + DuckDb.literal(parquet) + ", hive_partitioning = false)")) {
            for (Path file : files)
                try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file))) {
                    for (int row = 0; row < rowsPerFile; row++) {
                        if (Thread.currentThread().isInterrupted()) throw new InterruptedIOException();
                        if (!rows.next()) throw new IOException("too few examples");
                        for (String label : labels) out.write(rows.getInt(label));
                        out.write(planes(png, rows.getBytes(1)));
                    }
                }
        } catch (SQLException e) {
            throw new IOException(String.valueOf(e.getMessage()).replaceFirst("(?s).*Error: ([^\n]*).*", "$1"), e);
        } finally {
            png.dispose();
        }
    }

    /** The class names of a column, each on a line and spelt as in the binary version: "crab" for "cra", "oak" for "oak_tree". */
    static String classNames(Path parquet, String column) throws IOException {
        try (Connection database = DuckDb.open(parquet.getFileName().toString(), MEMORY);
                Statement sql = database.createStatement();
                ResultSet names = sql.executeQuery("SELECT unnest(json_extract_string(decode(value), '$.info.features."
                        + column + ".names[*]')) FROM parquet_kv_metadata(" + DuckDb.literal(parquet)
                        + ") WHERE key = 'huggingface'")) {
            StringBuilder lines = new StringBuilder();
            while (names.next())
                lines.append(String.valueOf(names.getString(1))
                                .replaceFirst("^cra$", "crab")
                                .replaceFirst("_tree$", ""))
                        .append('\n');
            return lines.toString();
        } catch (SQLException e) {
            throw new IOException("its class names cannot be read", e);
        }
    }

    private static byte[] planes(ImageReader png, byte[] image) throws IOException {
        if (image == null) throw new IOException("a row without an image");
        try (ImageInputStream stream = new MemoryCacheImageInputStream(new ByteArrayInputStream(image))) {
            png.setInput(stream, true, true);
            if (png.getWidth(0) != SIDE || png.getHeight(0) != SIDE) throw new IOException("an image of another size");
            int[] rgb = png.read(0).getRGB(0, 0, SIDE, SIDE, null, 0, SIDE);
            byte[] planes = new byte[3 * PLANE];
            for (int k = 0; k < planes.length; k++) planes[k] = (byte) (rgb[k % PLANE] >> (16 - 8 * (k / PLANE)));
            return planes;
        }
    }
}
