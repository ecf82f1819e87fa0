package io.zookit.model;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/** Decodes bytes that may or may not be text, such as the data of a znode. */
public final class Utf8 {
    private static final int REPLACEMENT = 0xfffd;

    private Utf8() {}

    /** Returns the text, or empty if the bytes are not valid UTF-8. */
    public static Optional<String> decode(byte[] bytes) {
        // The constructor is much faster than a decoder, but replaces invalid bytes.
        String text = new String(bytes, StandardCharsets.UTF_8);
        return text.indexOf(REPLACEMENT) < 0 || Arrays.equals(text.getBytes(StandardCharsets.UTF_8), bytes)
                ? Optional.of(text)
                : Optional.empty();
    }
}
