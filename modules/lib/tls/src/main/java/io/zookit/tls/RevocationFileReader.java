package io.zookit.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.GeneralSecurityException;
import java.security.cert.X509CRL;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import org.jspecify.annotations.Nullable;

/** Reads the {@link RevocationFile} of a trust store. It parses a file only if its bytes have changed. Not thread-safe. */
final class RevocationFileReader {
    static final int BYTES_MAX = 32 << 20;

    /** A smaller file is cheap to compare, and could be rewritten within one tick of the file system's clock. */
    private static final int LARGE_BYTES = 256 << 10;

    private static final int PKCS7_LISTS = 0xa1;

    /** Signals a file without any content, such as a placeholder, or one that is being copied. */
    static final class EmptyFileException extends StoreException {
        private static final long serialVersionUID = 1L;

        private EmptyFileException(StoreSettings settings, Path file) {
            super(
                    settings.store() + ".location",
                    file + " is empty. Put a certificate revocation list into it, or delete it.");
        }
    }

    /** The result of parsing a file, which is a failure or the lists. */
    private record Parsed(
            List<Object> attributes,
            long checksum,
            RevocationFile lists,
            @Nullable StoreException failure) {}

    private final boolean verifiesSignatures;
    private final boolean trustsAttributes;
    private final Map<Path, Parsed> lastParsed = new HashMap<>();

    /** @param trustsAttributes whether a large file with the same size and time counts as unchanged, for a caller that reads it for each connection */
    RevocationFileReader(Revocation revocation, boolean trustsAttributes) {
        this.verifiesSignatures = revocation.lists();
        this.trustsAttributes = trustsAttributes;
    }

    /** Returns {@link RevocationFile#NONE} if there is no file, and the same object as before if it is unchanged. */
    RevocationFile read(Optional<StoreContent> authorities) throws StoreException {
        Path file = authorities.map(RevocationFile::beside).orElse(null);
        if (file == null || Files.notExists(file)) {
            return RevocationFile.NONE;
        }
        StoreSettings settings = authorities.orElseThrow().settings();
        Parsed parsed;
        try {
            parsed = readIfChanged(file, settings);
        } catch (IOException unreadable) {
            throw settings.wrongLocation(StoreContent.reason(file, unreadable), unreadable);
        }
        lastParsed.put(file, parsed);
        if (parsed.failure() != null) {
            throw parsed.failure();
        }
        return parsed.lists();
    }

    @SuppressWarnings("LockOnNonEnclosingClassLiteral")
    private Parsed readIfChanged(Path file, StoreSettings settings) throws IOException, StoreException {
        BasicFileAttributes stat = Files.readAttributes(file, BasicFileAttributes.class);
        if (stat.size() > BYTES_MAX) {
            throw settings.wrongLocation(
                    file + " is larger than " + (BYTES_MAX >> 20) + " MB, the limit for certificate revocation lists."
                            + " Convert it to DER, or omit the lists of CAs that are not in the trust store.",
                    new IOException("the file is too large"));
        }
        if (stat.isOther()) {
            throw new EmptyFileException(settings, file);
        }
        List<Object> attributes = Arrays.asList(stat.size(), stat.lastModifiedTime(), stat.fileKey());
        Parsed before = lastParsed.get(file);
        if (before != null && trustsAttributes && stat.size() > LARGE_BYTES && attributes.equals(before.attributes())) {
            return before;
        }
        if (before != null && checksum(Files.newInputStream(file)) == before.checksum()) {
            return new Parsed(attributes, before.checksum(), before.lists(), before.failure());
        }
        // Parsing needs three times the size of the file, and all ports notice a change at about the same time.
        // The lock is a class of the JDK, because each plugin loads its own copy of this one.
        synchronized (X509CRL.class) {
            return readAndParse(file, (int) stat.size(), attributes, settings);
        }
    }

    private Parsed readAndParse(Path file, int size, List<Object> attributes, StoreSettings settings)
            throws IOException {
        byte[] bytes = new byte[size];
        try (InputStream in = Files.newInputStream(file)) {
            // A read of the whole file would leave a native buffer of its size with this thread.
            for (int offset = 0; offset < bytes.length; offset += LARGE_BYTES) {
                in.readNBytes(bytes, offset, Math.min(LARGE_BYTES, bytes.length - offset));
            }
        }
        long checksum = checksum(new ByteArrayInputStream(bytes));
        try {
            return new Parsed(attributes, checksum, parse(bytes, file, settings), null);
        } catch (StoreException corrupt) {
            return new Parsed(attributes, checksum, RevocationFile.NONE, corrupt);
        }
    }

    /** Reads and closes a stream. The two checksums together have 64 bits, and cost a fraction of a cryptographic hash. */
    private static long checksum(InputStream in) throws IOException {
        CRC32 high = new CRC32();
        CRC32C low = new CRC32C();
        try (InputStream checked = new CheckedInputStream(new CheckedInputStream(in, high), low)) {
            checked.transferTo(OutputStream.nullOutputStream());
        }
        return high.getValue() << Integer.SIZE | low.getValue();
    }

    /** Accepts lists in DER, followed by lists in PEM. */
    private RevocationFile parse(byte[] bytes, Path file, StoreSettings settings) throws StoreException {
        if (PemText.isBlank(ByteBuffer.wrap(bytes))) {
            throw new EmptyFileException(settings, file);
        }
        try {
            List<RevocationList> lists = new ArrayList<>();
            int offset = 0;
            // No text has this second byte, which starts a length that is indefinite or above 127.
            while (offset + 1 < bytes.length && bytes[offset] == Der.SEQUENCE && bytes[offset + 1] < 0) {
                Der element = Der.at(bytes, offset);
                add(element, lists);
                offset = element.end();
            }
            byte[] text = offset == 0 ? bytes : Arrays.copyOfRange(bytes, offset, bytes.length);
            for (PemText.Block block : PemText.of(text).revocationLists()) {
                add(Der.sequence(block.content()), lists);
            }
            if (lists.isEmpty()) {
                throw new IOException("it has no list in PEM or DER format");
            }
            return new RevocationFile(lists);
        } catch (IOException | GeneralSecurityException | IllegalArgumentException corrupt) {
            throw settings.wrongLocation(
                    file + " is not a certificate revocation list (" + corrupt.getMessage() + "). Replace the file.",
                    corrupt);
        }
    }

    /** Adds a list, or those in a PKCS#7 structure. */
    private void add(Der element, List<RevocationList> lists) throws IOException, GeneralSecurityException {
        if (element.child(0).tag() != Der.OBJECT_IDENTIFIER) {
            lists.add(new RevocationList(element, verifiesSignatures));
            return;
        }
        Der contained = element.child(1).child(0).find(PKCS7_LISTS);
        for (Der list : contained == null ? List.<Der>of() : contained.children()) {
            lists.add(new RevocationList(list, verifiesSignatures));
        }
    }
}
