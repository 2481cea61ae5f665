package grapevine.data.images;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** Finds out how a camera was held: the EXIF orientation of a JPEG or TIFF file, from 1 (upright) to 8. */
final class ExifOrientation {
    private static final int UPRIGHT = 1;
    private static final int START_OF_IMAGE = 0xFFD8;
    private static final int START_OF_SCAN = 0xFFDA;
    private static final int APP1 = 0xFFE1;
    private static final int EXIF = 0x45786966;
    private static final int TAG = 0x0112;
    private static final int ENTRY_BYTES = 12;

    private ExifOrientation() {}

    static int of(byte[] file) {
        ByteBuffer bytes = ByteBuffer.wrap(file);
        if (file.length < 2 || bytes.getChar(0) != START_OF_IMAGE) return ofTiff(bytes);
        for (int at = 2; at + 10 < file.length && bytes.getChar(at) != START_OF_SCAN; at += 2 + bytes.getChar(at + 2))
            if (bytes.getChar(at) == APP1 && bytes.getInt(at + 4) == EXIF)
                return ofTiff(bytes.position(at + 10).slice());
        return UPRIGHT;
    }

    private static int ofTiff(ByteBuffer tiff) {
        if (tiff.limit() < 8 || (tiff.get(0) != 'I' && tiff.get(0) != 'M')) return UPRIGHT;
        tiff.order(tiff.get(0) == 'I' ? ByteOrder.LITTLE_ENDIAN : ByteOrder.BIG_ENDIAN);
        int directory = tiff.getInt(4);
        if (directory < 0 || directory > tiff.limit() - 2) return UPRIGHT;
        int entries = Math.min(tiff.getChar(directory), (tiff.limit() - directory - 2) / ENTRY_BYTES);
        for (int k = 0; k < entries; k++) {
            int at = directory + 2 + k * ENTRY_BYTES, value = tiff.getChar(at + 8);
            if (tiff.getChar(at) == TAG && value >= 1 && value <= 8) return value;
        }
        return UPRIGHT;
    }
}
