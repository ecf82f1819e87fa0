package io.zookit.shell;

import io.zookit.model.Acl;
import io.zookit.model.Escapes;
import io.zookit.model.Id;
import io.zookit.model.Permissions;
import io.zookit.model.Stat;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Formats stats and ACLs exactly like Apache ZooKeeper's CLI, because scripts parse them. Also parses ACLs, and reads
 * and writes raw data.
 */
final class TextFormats {
    private static final String PERMISSION_LETTERS = "cdrwa";
    private static final int[] PERMISSION_BITS = {
        Permissions.CREATE, Permissions.DELETE, Permissions.READ, Permissions.WRITE, Permissions.ADMIN
    };

    /**
     * Matches the scheme that starts an ACL entry. Leading spaces match too, so that an entry after a comma and a space
     * is rejected as malformed instead of becoming part of the preceding x509 subject.
     */
    private static final Pattern SCHEME = Pattern.compile("\\s*[\\w.-]+:");

    private static final long TTL_MARK = 0xff;
    private static final int TTL_SHIFT = 56;
    /** The file name that means standard input or output. */
    private static final String STANDARD = "-";

    private TextFormats() {}

    @SuppressWarnings("JavaUtilDate") // Scripts expect the format of Date.
    static void print(Stat stat, PrintStream out) {
        out.println("cZxid = 0x" + Long.toHexString(stat.czxid()));
        out.println("ctime = " + new Date(stat.ctime()));
        out.println("mZxid = 0x" + Long.toHexString(stat.mzxid()));
        out.println("mtime = " + new Date(stat.mtime()));
        out.println("pZxid = 0x" + Long.toHexString(stat.pzxid()));
        out.println("cversion = " + stat.cversion());
        out.println("dataVersion = " + stat.version());
        out.println("aclVersion = " + stat.aversion());
        out.println("ephemeralOwner = 0x" + Long.toHexString(stat.ephemeralOwner()));
        out.println("dataLength = " + stat.dataLength());
        out.println("numChildren = " + stat.numChildren());
    }

    /** Prints an ACL entry as {@code 'scheme,'id: letters}, on two lines. */
    static void print(Acl entry, PrintStream out) {
        out.println(
                "'" + Escapes.controls(entry.id().scheme() + ",'" + entry.id().id()) + "\n: " + letters(entry));
    }

    /** Returns the permissions of an entry, one letter each. */
    static String letters(Acl entry) {
        StringBuilder letters = new StringBuilder();
        for (int i = 0; i < PERMISSION_BITS.length; i++) {
            if ((entry.permissions() & PERMISSION_BITS[i]) != 0) {
                letters.append(PERMISSION_LETTERS.charAt(i));
            }
        }
        return letters.toString();
    }

    /**
     * Returns whether a session owns a znode. Container and TTL znodes use the ephemeralOwner field for special values.
     */
    static boolean isEphemeral(Stat stat) {
        long owner = stat.ephemeralOwner();
        return owner != 0 && owner != Long.MIN_VALUE && owner >>> TTL_SHIFT != TTL_MARK;
    }

    /** Reads all bytes of a file, or of standard input for {@code -}. */
    static byte[] read(String source, InputStream in) {
        try {
            return source.equals(STANDARD) ? in.readAllBytes() : Files.readAllBytes(Path.of(source));
        } catch (IOException | InvalidPathException failure) {
            throw CommandException.failed("Cannot read " + source + ": " + failure);
        }
    }

    /** Writes raw bytes to a file, or to standard output for {@code -}. */
    static void write(byte[] bytes, String target, PrintStream out) {
        try {
            if (target.equals(STANDARD)) {
                out.write(bytes);
            } else {
                Files.write(Path.of(target), bytes);
            }
        } catch (IOException | InvalidPathException failure) {
            throw CommandException.failed("Cannot write " + target + ": " + failure);
        }
    }

    /** Parses comma-separated entries of the form {@code scheme:id:letters}. Trailing commas are ignored, as in ZooKeeper. */
    static List<Acl> accessList(String text) {
        List<Acl> entries = new ArrayList<>();
        for (String part : splitEntries(text.replaceFirst(",+$", ""))) {
            if (part.indexOf(':') == part.lastIndexOf(':')) {
                throw CommandException.failed(part + " does not have the form scheme:id:perm\nAcl is not valid : null");
            }
            entries.add(entry(part));
        }
        return entries;
    }

    /**
     * Splits an ACL at its commas. The id of an x509 entry is a distinguished name, which may contain commas, so a
     * comma ends such an entry only if the comma is unescaped and is followed by {@code scheme:}.
     */
    private static List<String> splitEntries(String text) {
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

    /**
     * Parses an entry of the form {@code scheme:id:permissions}.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    static Acl entry(String text) {
        int first = text.indexOf(':');
        int last = text.lastIndexOf(':');
        if (first == last) {
            throw new IllegalArgumentException(text);
        }
        return new Acl(
                permissions(text.substring(last + 1)),
                new Id(text.substring(0, first), text.substring(first + 1, last)));
    }

    private static int permissions(String letters) {
        int permissions = 0;
        for (int i = 0; i < letters.length(); i++) {
            char letter = letters.charAt(i);
            int bit = PERMISSION_LETTERS.indexOf(letter);
            if (bit < 0) {
                throw CommandException.failed(
                        "Unknown perm type: " + letter + " (expected one of " + PERMISSION_LETTERS + ")");
            }
            permissions |= PERMISSION_BITS[bit];
        }
        return permissions;
    }
}
