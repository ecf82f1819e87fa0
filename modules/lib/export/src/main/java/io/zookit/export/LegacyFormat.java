package io.zookit.export;

import io.zookit.export.LineReader.Line;
import io.zookit.model.Acl;
import io.zookit.model.AclText;
import io.zookit.model.ZnodePath;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * The formats of the 1.x releases. After a header line, each line is one znode with tab-separated fields: its relative path (empty for the
 * top), its data in Base64 ({@code -} for none), its sequence counter, and its ACL entries.
 */
enum LegacyFormat {
    /** Has neither sequence counters nor escapes. */
    VERSION_1("# znodes 1"),
    /** In paths and ACL entries, a backslash, {@code u} and four hexadecimal digits stand for a character. */
    VERSION_2("# znodes 2");

    private static final String NO_DATA = "-";
    private static final int ESCAPE_LENGTH = 6;

    private final String header;

    LegacyFormat(String header) {
        this.header = header;
    }

    /** Returns the format that a line declares. */
    static Optional<LegacyFormat> ofHeader(Line line) {
        return List.of(values()).stream()
                .filter(format -> format.header.equals(line.text().strip()))
                .findFirst();
    }

    SubtreeEntry parse(Line line) {
        // These formats have no closing record, and many prefixes of a line are valid.
        if (!line.terminated()) {
            throw new ExportException(line.number(), "does not end with a line break, so the file was cut short");
        }
        try {
            return parseFields(line.text().stripTrailing().split("\t", -1));
        } catch (IllegalArgumentException | IndexOutOfBoundsException invalid) {
            throw new ExportException(line.number(), "is not in the format that \"" + header + "\" declares");
        }
    }

    private SubtreeEntry parseFields(String[] fields) {
        String path = fields[0].isEmpty() ? ZnodePath.ROOT : unescape(fields[0]);
        byte[] data = fields[1].equals(NO_DATA) ? null : Base64.getDecoder().decode(fields[1]);
        int counter = this == VERSION_1 ? 0 : Integer.parseInt(fields[2]);
        List<Acl> acl = new ArrayList<>();
        for (int i = this == VERSION_1 ? 2 : 3; i < fields.length; i++) {
            acl.add(AclText.parseStored(unescape(fields[i])));
        }
        return new SubtreeEntry(path, data, acl, counter);
    }

    private String unescape(String field) {
        if (this == VERSION_1) {
            return field;
        }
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
