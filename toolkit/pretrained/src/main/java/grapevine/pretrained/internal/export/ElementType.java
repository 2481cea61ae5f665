package grapevine.pretrained.internal.export;

import grapevine.pretrained.internal.files.Json;
import java.util.Arrays;
import java.util.Locale;

/** The types of the numbers in a tensor. */
enum ElementType {
    UINT8(0, 1),
    INT32(3, 4),
    INT64(4, 8),
    FLOAT32(6, 4),
    FLOAT64(7, 8),
    BOOL(11, 1);

    /** In TorchScript; files count from 1. */
    final int code;

    final int bytes;

    ElementType(int code, int bytes) {
        this.code = code;
        this.bytes = bytes;
    }

    static ElementType of(Json stored) {
        long code = stored.integer() - 1;
        return Arrays.stream(values())
                .filter(type -> type.code == code)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("it computes with a type such as float16 (code "
                        + stored.integer() + "); export model.float(), without autocast or quantization"));
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
