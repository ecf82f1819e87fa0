package io.zookit.differential;

import java.util.Arrays;
import java.util.HexFormat;

/**
 * One observation of a client, normalized so that it is equal for servers that behave the same.
 *
 * @param kind the kind of observation
 * @param xid the xid in the header, or 0 without a header
 * @param zxid the zxid in the header, or 0 without a header
 * @param error the error in the header, or 0 without a header
 * @param body the masked body
 */
record ClientObservation(Kind kind, int xid, long zxid, int error, byte[] body) {
    private static final int SHOWN_BYTES = 400;

    /** The kinds of observation. */
    enum Kind {
        REPLY,
        EVENT,
        CONNECTED,
        CLOSED,
        SILENCE
    }

    static ClientObservation closed() {
        return new ClientObservation(Kind.CLOSED, 0, 0, 0, new byte[0]);
    }

    static ClientObservation silence() {
        return new ClientObservation(Kind.SILENCE, 0, 0, 0, new byte[0]);
    }

    boolean isReply() {
        return kind == Kind.REPLY;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ClientObservation seen
                && kind == seen.kind
                && xid == seen.xid
                && zxid == seen.zxid
                && error == seen.error
                && Arrays.equals(body, seen.body);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(body) + 31 * Long.hashCode(zxid) + xid;
    }

    @Override
    public String toString() {
        if (kind == Kind.CLOSED || kind == Kind.SILENCE) {
            return kind.toString();
        }
        String hex = HexFormat.of().formatHex(body, 0, Math.min(body.length, SHOWN_BYTES));
        String shown = body.length > SHOWN_BYTES ? hex + "... (" + body.length + " bytes)" : hex;
        return "%s xid %d zxid 0x%x error %d body [%s] %s".formatted(kind, xid, zxid, error, shown, printable());
    }

    private String printable() {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < Math.min(body.length, SHOWN_BYTES); i++) {
            char c = (char) body[i];
            if (c >= ' ' && c < 127) {
                text.append(c);
            } else if (text.length() > 0 && text.charAt(text.length() - 1) != ' ') {
                text.append(' ');
            }
        }
        return text.toString().strip();
    }
}
