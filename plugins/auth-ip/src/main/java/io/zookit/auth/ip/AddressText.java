package io.zookit.auth.ip;

import java.net.Inet6Address;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses IP address literals: IPv4 in dotted decimal form, and IPv6 as in RFC 4291, with at most one {@code ::} and an
 * optional trailing IPv4 address. Host names, zone IDs, brackets, signs, spaces and non-ASCII digits are rejected.
 */
final class AddressText {
    private static final int V4_BYTES = 4;
    private static final int V6_BYTES = 16;
    private static final int V4_PARTS = 4;
    private static final int DECIMAL_DIGITS_MAX = 3;
    /** The length of {@code ffff:ffff:ffff:ffff:ffff:ffff:255.255.255.255}. */
    private static final int CHARACTERS_MAX = 45;

    private static final byte[] MAPPED_PREFIX = {0, 0, 0, 0, 0, 0, 0, 0, 0, 0, -1, -1};

    /** Excludes what the JDK accepts beyond RFC 4291: zone IDs, non-ASCII digits and surplus leading zeros. */
    private static final Pattern V6_FORM =
            Pattern.compile("(\\p{XDigit}{0,4}:)+(\\p{XDigit}{0,4}|\\d{1,3}(\\.\\d{1,3}){3})");

    private AddressText() {}

    /** Returns the 4 or 16 bytes of an address, or {@code null} if the text is invalid. */
    static byte @Nullable [] parse(String text) {
        if (text.length() > CHARACTERS_MAX) {
            return null;
        }
        return text.indexOf(':') < 0 ? parseV4(text) : parseV6(text);
    }

    /** Converts an IPv4-mapped IPv6 address to IPv4. Returns any other address unchanged. */
    static byte[] unmapped(byte[] address) {
        int prefix = MAPPED_PREFIX.length;
        boolean mapped = address.length == V6_BYTES && Arrays.equals(address, 0, prefix, MAPPED_PREFIX, 0, prefix);
        return mapped ? Arrays.copyOfRange(address, prefix, V6_BYTES) : address;
    }

    /** Parses one to {@code digitsMax} decimal digits, or returns -1. Leading zeros do not mean octal. */
    static int decimal(String text, int digitsMax) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) < '0' || text.charAt(i) > '9') {
                return -1;
            }
        }
        return text.isEmpty() || text.length() > digitsMax ? -1 : Integer.parseInt(text);
    }

    private static byte @Nullable [] parseV4(String text) {
        String[] parts = text.split("\\.", -1);
        if (parts.length != V4_PARTS) {
            return null;
        }
        byte[] address = new byte[V4_BYTES];
        for (int i = 0; i < V4_PARTS; i++) {
            int value = decimal(parts[i], DECIMAL_DIGITS_MAX);
            if (value < 0 || value > 255) {
                return null;
            }
            address[i] = (byte) value;
        }
        return address;
    }

    private static byte @Nullable [] parseV6(String text) {
        if (!V6_FORM.matcher(text).matches()) {
            return null;
        }
        try {
            // The JDK returns an IPv4-mapped address as IPv4, which a prefix length would not fit.
            byte[] address = Inet6Address.ofLiteral(text).getAddress();
            return address.length == V6_BYTES
                    ? address
                    : ByteBuffer.allocate(V6_BYTES)
                            .put(MAPPED_PREFIX)
                            .put(address)
                            .array();
        } catch (IllegalArgumentException invalid) {
            return null;
        }
    }
}
