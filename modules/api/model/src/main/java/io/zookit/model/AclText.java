package io.zookit.model;

import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** The text form of an ACL entry. */
public final class AclText {
    private static final String PERMISSION_LETTERS = "cdrwa";
    /** The letter at index n stands for bit n of {@link Permissions}. */
    private static final String PERMISSION_BITS = "rwcda";

    private static final Pattern NUMBER = Pattern.compile("-?[0-9]{1,10}");
    private static final Pattern SCHEME = Pattern.compile("\\s*[\\w.-]+:");

    /** The lengths of the message digests of the JDK, from MD5 to SHA-512. */
    private static final Set<Integer> HASH_BYTES = Set.of(16, 20, 28, 32, 48, 64);

    private AclText() {}

    /**
     * Formats an ACL entry as {@code scheme:id:permissions}, such as {@code world:anyone:cdrwa}. Servers also store bits that have no letter;
     * such permissions become a decimal number.
     */
    public static String format(Acl entry) {
        int permissions = entry.permissions();
        return entry.id().scheme() + ":" + entry.id().id() + ":"
                + ((permissions & ~Permissions.ALL) == 0 ? letters(permissions) : String.valueOf(permissions));
    }

    /** Returns the letters of the standard permissions, in the order {@code cdrwa}. */
    public static String letters(int permissions) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < PERMISSION_LETTERS.length(); i++) {
            char letter = PERMISSION_LETTERS.charAt(i);
            if ((permissions & 1 << PERMISSION_BITS.indexOf(letter)) != 0) {
                text.append(letter);
            }
        }
        return text.toString();
    }

    /**
     * Parses an entry that a user has entered. A server would accept {@code digest:user:password}, store the password in clear text, and lock the
     * user out.
     *
     * @throws IllegalArgumentException if it is malformed, or if its digest id has no hash; the message does not repeat the id
     */
    public static Acl parse(String text) {
        return parse(text, HASH_BYTES);
    }

    /**
     * Parses an entry like {@link #parse(String)}, for a server whose hashes have a known length. A generated password is often base64 too, and
     * differs from a hash only in its length.
     */
    public static Acl parse(String text, int hashBytes) {
        return parse(text, Set.of(hashBytes));
    }

    private static Acl parse(String text, Set<Integer> hashBytes) {
        Acl entry = parseStored(text);
        String[] userAndHash = entry.id().id().split(":", 2);
        // The server itself rejects an id without a colon.
        if (entry.id().scheme().equals("digest") && userAndHash.length == 2 && !isHash(userAndHash[1], hashBytes)) {
            throw new IllegalArgumentException(
                    userAndHash[1].equals("x")
                            ? "the server has hidden a password hash in this ACL; reading it requires the ADMIN permission"
                            : "a digest id must be USER:HASH, never the password. To print the id, run ZK_AUTH=digest:USER:PASSWORD zkTool.sh digest"
                                    + " conf/zoo.cfg. For your own login, use the scheme auth with an empty id");
        }
        return entry;
    }

    private static boolean isHash(String text, Set<Integer> hashBytes) {
        try {
            byte[] hash = Base64.getDecoder().decode(text);
            return hashBytes.contains(hash.length)
                    && Base64.getEncoder().encodeToString(hash).equals(text);
        } catch (IllegalArgumentException notBase64) {
            return false;
        }
    }

    /**
     * Parses the result of {@link #format}, with any id that a server may have stored.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    public static Acl parseStored(String text) {
        int first = text.indexOf(':');
        int last = text.lastIndexOf(':');
        if (first == last) {
            throw new IllegalArgumentException("expected scheme:id:permissions");
        }
        return new Acl(
                permissions(text.substring(last + 1)),
                new Id(text.substring(0, first), text.substring(first + 1, last)));
    }

    /**
     * Splits an ACL at its commas. The id of an x509 entry is a distinguished name, which may contain commas, so a
     * comma ends such an entry only if the comma is unescaped and is followed by {@code scheme:}.
     */
    public static List<String> split(String text) {
        List<String> entries = new ArrayList<>();
        int start = 0;
        for (int comma = text.indexOf(','); comma >= 0; comma = text.indexOf(',', comma + 1)) {
            boolean inSubject = text.startsWith("x509:", start)
                    && (text.charAt(comma - 1) == '\\'
                            || !SCHEME.matcher(text)
                                    .region(comma + 1, text.length())
                                    .lookingAt());
            if (!inSubject) {
                entries.add(text.substring(start, comma));
                start = comma + 1;
            }
        }
        entries.add(text.substring(start));
        return entries;
    }

    private static int permissions(String text) {
        if (NUMBER.matcher(text).matches()) {
            return Integer.parseInt(text);
        }
        int permissions = 0;
        for (int i = 0; i < text.length(); i++) {
            int bit = PERMISSION_BITS.indexOf(text.charAt(i));
            if (bit < 0) {
                throw new IllegalArgumentException("permissions must be letters of " + PERMISSION_LETTERS);
            }
            permissions |= 1 << bit;
        }
        return permissions;
    }
}
