package io.zookit.tls;

import java.io.IOException;
import java.net.SocketException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Condenses the nested exceptions of a failed TLS handshake into one message with the cause and the fix. */
public final class HandshakeFailure {
    private static final int DEPTH_MAX = 16;
    private static final String CLIENT = "this client";

    private HandshakeFailure() {}

    /**
     * Describes a failed handshake on the client port, for the server log.
     *
     * @param failure the exception that the engine threw
     * @return one clause without a final period
     */
    public static String reason(Throwable failure) {
        return reason(failure, "the client", "ssl.");
    }

    /**
     * Describes a failed handshake, for the server log.
     *
     * @param failure the exception that the engine threw
     * @param peer how the message refers to the peer
     * @param prefix the prefix of the ZooKeeper keys for this port
     * @return one clause without a final period
     */
    public static String reason(Throwable failure, String peer, String prefix) {
        return reason(failure, peer, "this server", prefix);
    }

    /**
     * Describes a failed handshake from the client's point of view.
     *
     * @param failure the exception that the engine threw
     * @param prefix the prefix of the client's user-facing keys
     * @return one clause without a final period
     */
    public static String reasonForClient(Throwable failure, String prefix) {
        return reason(failure, "the server", CLIENT, prefix);
    }

    private static String reason(Throwable failure, String peer, String self, String prefix) {
        return ConnectionFailures.oneLine(diagnose(failure, peer, self, prefix));
    }

    private static String diagnose(Throwable failure, String peer, String self, String prefix) {
        List<Throwable> causes = new ArrayList<>();
        for (Throwable cause = failure; cause != null && causes.size() < DEPTH_MAX; cause = cause.getCause()) {
            causes.add(cause);
        }
        for (Throwable cause : causes) {
            if (cause instanceof RejectedCertificateException) {
                return String.valueOf(cause.getMessage());
            }
            if (cause instanceof OtherNameException name) {
                return peer + "'s certificate is for " + name.found() + ", and not for " + name.expected()
                        + "; issue a certificate with that name, or correct "
                        + (peer.equals("the client") ? "the client's entry in reverse DNS" : "the server.N entries");
            }
            if (cause instanceof CertificateExpiredException || cause instanceof CertificateNotYetValidException) {
                return peer + "'s certificate is not valid now (" + cause.getMessage() + "); renew the certificate";
            }
            if (cause instanceof CertPathValidatorException path
                    && path.getReason() == CertPathValidatorException.BasicReason.REVOKED) {
                return peer + "'s certificate was revoked";
            }
        }
        String messages = causes.stream()
                .map(cause -> String.valueOf(cause.getMessage()))
                .reduce("", (before, next) -> before + "\n" + next)
                .toLowerCase(Locale.ROOT);
        Throwable root = causes.getLast();
        // A reset or a broken pipe. Its text comes from the operating system, and depends on the locale.
        boolean isBroken = root instanceof SocketException || root.getClass() == IOException.class;
        return diagnoseByMessage(messages, isBroken, peer, self, prefix) + " (" + root.getMessage() + ")";
    }

    /** Recognizes known causes by the message text of the JDK or BoringSSL, which is the only indication, and is never translated. */
    private static String diagnoseByMessage(String text, boolean isBroken, String peer, String self, String prefix) {
        if (text.contains("empty client certificate chain") || text.contains("peer_did_not_return_a_certificate")) {
            return peer + " presented no certificate from a CA in " + prefix
                    + "trustStore.location; configure one, or set " + prefix + "clientAuth=want";
        }
        if (Stream.of("unable to find valid certification path", "path does not chain", "signature does not match")
                .anyMatch(text::contains)) {
            return peer + "'s certificate is not signed by a CA in " + prefix + "trustStore.location";
        }
        if (text.contains("extended key usage") || text.contains("extendedkeyusage")) {
            return peer
                    + "'s certificate has the wrong key usage; issue one without extendedKeyUsage, or with serverAuth"
                    + " and clientAuth";
        }
        if (text.contains("revocation status")) {
            return "cannot determine whether " + peer
                    + "'s certificate was revoked; see docs/operate/certificates.md#revocation-lists";
        }
        if (Stream.of("no subject alternative", "no name matching").anyMatch(text::contains)) {
            return peer + "'s certificate does not match its host; see " + prefix + "hostnameVerification";
        }
        if (self.equals(CLIENT)
                && Stream.of("alert: bad_certificate", "alert: certificate_required")
                        .anyMatch(text::contains)) {
            return "the server requires a certificate from a trusted CA; see " + prefix
                    + "keyStore.location and the server's log";
        }
        if (text.contains("alert: protocol_version")) {
            return peer + " accepts none of the TLS versions that " + self + " offers; enable a common version with "
                    + prefix + "enabledProtocols on either side";
        }
        if (Stream.of(
                        "protocol version",
                        "client requested protocol",
                        "no appropriate protocol",
                        "unsupported_protocol")
                .anyMatch(text::contains)) {
            return peer + " offers no TLS version that is enabled here; to accept TLS 1.2, set " + prefix
                    + "enabledProtocols=TLSv1.3,TLSv1.2";
        }
        if (text.contains("received fatal alert") || text.contains("_alert_")) {
            return peer + " rejected " + self + "'s certificate or TLS parameters; see the peer's log";
        }
        if (text.contains("no cipher suites in common") || text.contains("no_shared_cipher")) {
            return peer + " offers no enabled cipher suite; see " + prefix + "ciphersuites";
        }
        if (isBroken
                || Stream.of("unrecognized ssl message", "remote host terminated", "remote host closed")
                        .anyMatch(text::contains)) {
            return peer + " ended the handshake; check that the peer uses TLS, and see the peer's log";
        }
        return "the handshake failed";
    }
}
