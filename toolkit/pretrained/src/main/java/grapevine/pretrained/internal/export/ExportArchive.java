package grapevine.pretrained.internal.export;

import static grapevine.base.Records.require;

import grapevine.base.files.LfsPointer;
import grapevine.pretrained.internal.files.Json;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/** The zip that {@code torch.export.save} writes. Its pickled entries are never opened. */
final class ExportArchive implements AutoCloseable {
    static final String EXPORT = "in Python, call torch.export.save(torch.export.export(model.train(), (example,),"
            + " dynamic_shapes=({0: torch.export.Dim.DYNAMIC},)), \"model.pt2\") with an example batch of 2";

    /** Of the file, and of its tensors as float32. */
    static final long MAX_BYTES = 1L << 30;

    private static final String GRAPH = "models/model.json";
    private static final int MAX_JSON_BYTES = 1 << 24;
    private static final int MAX_EXPANSION = 100; // bytes in memory per byte of the file, beyond MAX_JSON_BYTES
    private static final int PICKLE = 0x80; // the first byte of one

    private final ZipFile zip;
    private final String root;
    private final long allowance;

    ExportArchive(Path file) throws IOException {
        allowance = Math.min(MAX_BYTES, MAX_JSON_BYTES + MAX_EXPANSION * Files.size(file));
        zip = open(file);
        try {
            root = root();
        } catch (IllegalArgumentException foreign) {
            zip.close();
            throw foreign;
        }
    }

    private static ZipFile open(Path file) throws IOException {
        int first;
        try (InputStream in = Files.newInputStream(file)) {
            first = in.read();
        }
        require(!LfsPointer.is(file), "it is " + LfsPointer.DESCRIPTION);
        require(first != PICKLE, "it is a pickle, which is never opened; " + EXPORT);
        require(first == 'P', "it is not a zip archive; " + EXPORT);
        try {
            return new ZipFile(file.toFile());
        } catch (ZipException | EOFException e) {
            throw new IllegalArgumentException("it is cut off or damaged", e);
        }
    }

    /** The folder that holds all entries. */
    private String root() {
        List<String> graphs = ending("/" + GRAPH);
        if (graphs.size() == 1) return graphs.get(0).substring(0, graphs.get(0).length() - GRAPH.length());
        require(ending("serialized_exported_program.json").isEmpty(), tooOld());
        require(ending("/constants.pkl").isEmpty(), "it is a TorchScript file; " + EXPORT);
        require(ending("/data.pkl").isEmpty(), "it is a file of torch.save, which has no graph; " + EXPORT);
        throw new IllegalArgumentException("it is a zip archive without an exported model; " + EXPORT);
    }

    static String tooOld() {
        return "its weights are pickled, as older versions of PyTorch write them; export it with a current version";
    }

    private List<String> ending(String end) {
        return zip.stream()
                .map(ZipEntry::getName)
                .filter(name -> name.endsWith(end))
                .toList();
    }

    /** The most bytes that the tensors of this file may take in memory. */
    long allowance() {
        return allowance;
    }

    boolean has(String name) {
        return zip.getEntry(root + name) != null;
    }

    Json graph() {
        return json(GRAPH);
    }

    Json json(String name) {
        return Json.parse("it is damaged: it", name, bytes(name, MAX_JSON_BYTES));
    }

    /** The content of an entry of at most {@code limit} bytes. */
    byte[] bytes(String name, long limit) {
        ZipEntry entry = zip.getEntry(root + name);
        String shown = Json.shown(name);
        require(entry != null, "it is damaged: it lacks " + shown);
        require(
                entry.getSize() >= 0 && entry.getSize() <= limit,
                "its " + shown + " has " + entry.getSize() + " bytes, and the limit is " + limit);
        try (InputStream in = zip.getInputStream(entry)) {
            byte[] content = in.readNBytes((int) entry.getSize());
            CRC32 crc = new CRC32();
            crc.update(content);
            require(
                    content.length == entry.getSize() && crc.getValue() == entry.getCrc(),
                    "it is damaged: " + shown + " fails its checksum");
            return content;
        } catch (IOException e) {
            throw new IllegalArgumentException("it is damaged: " + shown + " cannot be unpacked", e);
        }
    }

    @Override
    public void close() throws IOException {
        zip.close();
    }
}
