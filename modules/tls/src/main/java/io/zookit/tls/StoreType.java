package io.zookit.tls;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;

/** The form of a file with keys or certificates. */
enum StoreType {
    /** Text with blocks between {@code BEGIN} and {@code END}. */
    PEM,
    /** Java's own old form. */
    JKS,
    /** What {@code keytool} writes today, and {@code openssl pkcs12}. */
    PKCS12,
    /** Of the library Bouncy Castle, where the Java runtime was given it. */
    BCFKS;

    private static final String BCFKS_ENDING = ".bcfks";
    private static final int JKS_MAGIC = 0xfe;
    private static final int JCEKS_MAGIC = 0xcececece;

    /** Reads the word of a configuration, in any case. */
    static Optional<StoreType> of(String word) {
        for (StoreType each : values()) {
            if (each.name().equals(word.strip().toUpperCase(Locale.ROOT))) {
                return Optional.of(each);
            }
        }
        return Optional.empty();
    }

    static boolean isJceks(byte[] content) {
        return content.length >= Integer.BYTES && ByteBuffer.wrap(content).getInt() == JCEKS_MAGIC;
    }

    /** Finds out from the file itself, whose name may end in anything. */
    static StoreType found(String fileName, byte[] content) {
        if (fileName.toLowerCase(Locale.ROOT).endsWith(BCFKS_ENDING)) {
            return BCFKS;
        }
        if (new String(content, StandardCharsets.ISO_8859_1).contains(PemText.BEGIN)) {
            return PEM;
        }
        return content.length > 0 && (content[0] & 0xff) == JKS_MAGIC ? JKS : PKCS12;
    }
}
