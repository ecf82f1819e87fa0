package io.zookit.sasl;

import io.zookit.model.Escapes;
import java.util.Locale;
import java.util.stream.Stream;

/** Condenses the nested exceptions of a SASL failure into one message that names the likely cause. */
public final class SaslFailure {
    private static final int DEPTH_MAX = 16;
    private static final int MESSAGE_CHARS_MAX = 400;

    private SaslFailure() {}

    /**
     * Describes a failure.
     *
     * @param failure the exception that was thrown
     * @return one short line without control characters, secrets or a final period
     */
    public static String reason(Throwable failure) {
        StringBuilder all = new StringBuilder();
        String last = "";
        Throwable cause = failure;
        for (int depth = 0; cause != null && depth < DEPTH_MAX; depth++) {
            last = String.valueOf(cause.getMessage());
            all.append(last).append('\n');
            cause = cause.getCause();
        }
        String known = byWords(all.toString().toLowerCase(Locale.ROOT));
        return known.isEmpty() ? oneLine(last) : known + " (" + oneLine(last) + ")";
    }

    /**
     * Masks the control characters of a message, and limits its length. The runtime's messages quote parts of the peer's token, such as the realm,
     * which must not forge or flood log lines.
     */
    private static String oneLine(String message) {
        return Escapes.mask(message, MESSAGE_CHARS_MAX);
    }

    /** Recognizes known causes by the JDK's message text, the only indication available. Empty if none matches. */
    private static String byWords(String all) {
        if (all.contains("ticket expired")) {
            return "the Kerberos ticket has expired; a new login is required";
        }
        if (all.contains("clock skew")) {
            return "the clock skew between the two hosts exceeds the Kerberos limit";
        }
        if (Stream.of("cannot find key", "checksum failed", "integrity check").anyMatch(all::contains)) {
            return "the Kerberos ticket matches no key of this server: the ticket is from another realm, or the"
                    + " keytab is outdated";
        }
        if (all.contains("targ name protocol error")) {
            return "the Kerberos ticket is for another service than this server's";
        }
        if (all.contains("cannot locate default realm")) {
            return "Kerberos has no default realm; specify a krb5.conf with -Djava.security.krb5.conf=<file>";
        }
        if (all.contains("mismatched response")) {
            return "there is no such user, or the password is wrong";
        }
        if (all.contains("server not found in kerberos database")) {
            return "the peer's principal is not in the Kerberos database";
        }
        return "";
    }
}
