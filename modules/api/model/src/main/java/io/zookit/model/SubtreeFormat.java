package io.zookit.model;

import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The UTF-8 text format of an exported subtree. After a header line, each line is one znode with tab-separated fields:
 * its path relative to the root of the subtree, its data in Base64 ({@code -} for none), its sequence counter, and its
 * ACL entries. In paths and ACL entries, backslashes, control characters and line separators are written as a
 * backslash, {@code u} and four hexadecimal digits. Version 1 of the format has neither sequence counters nor escapes.
 *
 * <p>Znodes are listed depth-first, with siblings in name order. Readers ignore what editors add: a byte order mark,
 * blank lines, carriage returns, and white space at the end of a line.
 */
public final class SubtreeFormat {
    /** The first line of a file in the current format. */
    public static final String HEADER = "# znodes 2";

    private static final String HEADER_1 = "# znodes 1";
    private static final String NO_DATA = "-";
    private static final int ESCAPE_LENGTH = 6;

    /**
     * One znode of a subtree.
     *
     * @param place its path relative to the root of the subtree; empty for that root
     * @param data its data, or {@code null} for none
     * @param acl its ACL
     * @param counter its sequence counter; 0 if unknown
     */
    @SuppressWarnings("ArrayRecordComponent") // Instances are never compared with equals().
    public record Entry(String place, byte @Nullable [] data, List<Acl> acl, int counter) {}

    private SubtreeFormat() {}

    /** Returns the format version that the first line of a file declares, or 0 if it is not a header. */
    public static int version(@Nullable String header) {
        String text =
                header == null ? "" : header.replaceFirst("^\\x{feff}", "").stripTrailing();
        if (HEADER.equals(text)) {
            return 2;
        }
        return HEADER_1.equals(text) ? 1 : 0;
    }

    /** Returns the line of a znode in the current format, including the line feed. */
    public static String format(Entry entry) {
        byte[] data = entry.data();
        StringBuilder line = new StringBuilder();
        escape(entry.place(), line);
        line.append('\t').append(data == null ? NO_DATA : Base64.getEncoder().encodeToString(data));
        line.append('\t').append(entry.counter());
        for (Acl each : entry.acl()) {
            escape(AclText.format(each), line.append('\t'));
        }
        return line.append('\n').toString();
    }

    /**
     * Parses a line without its terminator.
     *
     * @throws IllegalArgumentException if it is malformed; the message completes a sentence that begins with "line N"
     */
    public static Entry parse(String line, int version) {
        Entry entry;
        try {
            entry = parseFields(line.stripTrailing().split("\t", -1), version == 1);
        } catch (IllegalArgumentException | IndexOutOfBoundsException invalid) {
            throw new IllegalArgumentException("cannot be parsed", invalid);
        }
        // The relative path is appended to the import target. Validate it, so that it cannot address a znode outside
        // the target.
        String place = entry.place();
        if (!place.isEmpty() && (place.equals(ZnodePath.ROOT) || ZnodePath.problem(place) != null)) {
            throw new IllegalArgumentException("has an invalid path");
        }
        return entry;
    }

    private static Entry parseFields(String[] fields, boolean format1) {
        String place = format1 ? fields[0] : unescape(fields[0]);
        byte[] data = fields[1].equals(NO_DATA) ? null : Base64.getDecoder().decode(fields[1]);
        int counter = format1 ? 0 : Integer.parseInt(fields[2]);
        List<Acl> acl = new ArrayList<>();
        for (int i = format1 ? 2 : 3; i < fields.length; i++) {
            acl.add(AclText.parse(format1 ? fields[i] : unescape(fields[i])));
        }
        return new Entry(place, data, acl, counter);
    }

    private static void escape(String text, StringBuilder line) {
        line.append(Escapes.matching(text, character -> character == '\\' || Escapes.isControl(character)));
    }

    private static String unescape(String field) {
        StringBuilder text = new StringBuilder(field.length());
        int from = 0;
        for (int at = field.indexOf('\\'); at >= 0; at = field.indexOf('\\', from)) {
            if (field.charAt(at + 1) != 'u') {
                throw new IllegalArgumentException("invalid escape");
            }
            text.append(field, from, at);
            from = at + ESCAPE_LENGTH;
            text.append((char) HexFormat.fromHexDigits(field, at + 2, from));
        }
        return text.append(field, from, field.length()).toString();
    }
}
