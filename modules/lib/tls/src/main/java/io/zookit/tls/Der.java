package io.zookit.tls;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One ASN.1 element in DER, with a one-byte tag. It may also have the indefinite length of BER, with which programs stream PKCS#7 structures.
 * Immutable.
 */
final class Der {
    static final int INTEGER = 0x02;
    static final int OCTET_STRING = 0x04;
    static final int OBJECT_IDENTIFIER = 0x06;
    static final int ENUMERATED = 0x0a;
    static final int SEQUENCE = 0x30;

    private static final int CONSTRUCTED = 0x20;
    private static final int INDEFINITE_LENGTH = 0x80;
    private static final int INDEFINITE_DEPTH_MAX = 16;

    private final byte[] source;
    private final int start;
    private final int contentStart;
    private final int contentEnd;
    private final int end;

    /** Receives an element. */
    interface Visitor {
        void accept(Der element) throws IOException;
    }

    /** @param depth the number of enclosing elements whose ends are still being searched for */
    private Der(byte[] source, int start, int limit, int depth) throws IOException {
        if (limit - start < 2) {
            throw truncated();
        }
        // A value below 0x80 is the length itself, and 0x80 + n announces n length bytes.
        int lengthOctet = source[start + 1] & 0xff;
        int lengthBytes = Math.max(0, lengthOctet - INDEFINITE_LENGTH);
        boolean indefinite = lengthOctet == INDEFINITE_LENGTH;
        if (lengthBytes > Integer.BYTES
                || (indefinite && ((source[start] & CONSTRUCTED) == 0 || depth == INDEFINITE_DEPTH_MAX))) {
            throw new IOException("invalid DER length");
        }
        this.source = source;
        this.start = start;
        this.contentStart = start + 2 + lengthBytes;
        if (contentStart > limit) {
            throw truncated();
        }
        if (indefinite) {
            // Two zero bytes follow the last child.
            int next = contentStart;
            while (limit - next < 2 || source[next] != 0 || source[next + 1] != 0) {
                next = new Der(source, next, limit, depth + 1).end;
            }
            this.contentEnd = next;
            this.end = next + 2;
            return;
        }
        long length = lengthBytes == 0 ? lengthOctet : new BigInteger(1, source, start + 2, lengthBytes).longValue();
        if (length > limit - contentStart) {
            throw truncated();
        }
        this.contentEnd = contentStart + (int) length;
        this.end = contentEnd;
    }

    /** Parses the element that starts at an offset. */
    static Der at(byte[] source, int offset) throws IOException {
        return new Der(source, offset, source.length, 0);
    }

    /** Parses a SEQUENCE that spans the whole array. */
    static Der sequence(byte[] encoded) throws IOException {
        Der element = at(encoded, 0).expect(SEQUENCE);
        if (element.end != encoded.length) {
            throw new IOException("data after the end of the DER structure");
        }
        return element;
    }

    /** Encodes an element from its tag and the parts of its content. The length has the shortest form, as DER requires. */
    static byte[] encode(int tag, byte[]... parts) {
        int length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(tag);
        if (length < 0x80) {
            out.write(length);
        } else {
            int lengthBytes = Integer.BYTES - Integer.numberOfLeadingZeros(length) / Byte.SIZE;
            out.write(0x80 + lengthBytes);
            for (int i = lengthBytes - 1; i >= 0; i--) {
                out.write(length >> (i * Byte.SIZE));
            }
        }
        Arrays.stream(parts).forEach(out::writeBytes);
        return out.toByteArray();
    }

    int tag() {
        return source[start] & 0xff;
    }

    /** Returns the whole element, including tag and length. */
    byte[] encoded() {
        return Arrays.copyOfRange(source, start, end);
    }

    /** Returns the offset after the element. */
    int end() {
        return end;
    }

    List<Der> children() throws IOException {
        List<Der> children = new ArrayList<>();
        forEachChild(children::add);
        return children;
    }

    void forEachChild(Visitor visitor) throws IOException {
        if ((tag() & CONSTRUCTED) == 0) {
            expect(SEQUENCE);
        }
        int next = contentStart;
        while (next < contentEnd) {
            Der child = new Der(source, next, contentEnd, 0);
            visitor.accept(child);
            next = child.end;
        }
    }

    /** Returns the first child with a tag. */
    @Nullable
    Der find(int tag) throws IOException {
        return children().stream()
                .filter(child -> child.tag() == tag)
                .findFirst()
                .orElse(null);
    }

    Der child(int index) throws IOException {
        List<Der> children = children();
        if (index >= children.size()) {
            throw truncated();
        }
        return children.get(index);
    }

    byte[] octets() throws IOException {
        return content(OCTET_STRING);
    }

    /** @param tag {@link #INTEGER} or {@link #ENUMERATED} */
    BigInteger integer(int tag) throws IOException {
        byte[] content = content(tag);
        return content.length == 0 ? BigInteger.ZERO : new BigInteger(content);
    }

    int positiveInt() throws IOException {
        BigInteger value = integer(INTEGER);
        if (value.signum() <= 0 || value.bitLength() >= Integer.SIZE) {
            throw new IOException("integer out of range");
        }
        return value.intValue();
    }

    /** Returns an object identifier in dotted notation. */
    String objectIdentifier() throws IOException {
        StringBuilder text = new StringBuilder();
        long arc = 0;
        for (byte part : content(OBJECT_IDENTIFIER)) {
            arc = (arc << 7) | (part & 0x7f);
            if (part >= 0) {
                if (text.length() == 0) {
                    // The first value holds two arcs.
                    long root = Math.min(arc / 40, 2);
                    text.append(root);
                    arc -= root * 40;
                }
                text.append('.').append(arc);
                arc = 0;
            }
        }
        return text.toString();
    }

    private byte[] content(int tag) throws IOException {
        expect(tag);
        return Arrays.copyOfRange(source, contentStart, contentEnd);
    }

    private Der expect(int tag) throws IOException {
        if (tag() != tag) {
            throw new IOException("unexpected DER tag " + tag());
        }
        return this;
    }

    private static IOException truncated() {
        return new IOException("truncated DER structure");
    }
}
