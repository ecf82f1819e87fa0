package io.zookit.shell;

import java.util.HexFormat;

/** Formats bytes as a hex dump: sixteen per line, with the printable characters alongside. */
final class HexDump {
    private static final HexFormat HEX = HexFormat.of();
    private static final int LINE_BYTES = 16;
    private static final String RULE = "+--------+-------------------------------------------------+----------------+";
    private static final String HEAD = "         +-------------------------------------------------+\n"
            + "         |  0  1  2  3  4  5  6  7  8  9  a  b  c  d  e  f |\n" + RULE;

    private HexDump() {}

    static String of(byte[] bytes) {
        if (bytes.length == 0) {
            return "";
        }
        StringBuilder text = new StringBuilder(HEAD);
        for (int start = 0; start < bytes.length; start += LINE_BYTES) {
            StringBuilder numbers = new StringBuilder();
            StringBuilder characters = new StringBuilder();
            for (int i = start; i < start + LINE_BYTES; i++) {
                boolean there = i < bytes.length;
                numbers.append(there ? " " + HEX.toHexDigits(bytes[i]) : "   ");
                characters.append(there ? readable(bytes[i]) : ' ');
            }
            text.append(
                    System.lineSeparator() + "|" + HEX.toHexDigits(start) + "|" + numbers + " |" + characters + "|");
        }
        return text.append('\n').append(RULE).toString();
    }

    private static char readable(byte value) {
        return value > ' ' - 1 && value < 0x7f ? (char) value : '.';
    }
}
