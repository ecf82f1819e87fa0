package io.zookit.memberstatus;

/** Thrown if a server could not be queried. The message is a short phrase for operators. */
public final class ProbeException extends Exception {
    private static final long serialVersionUID = 1L;

    /** The step that failed. */
    public enum Kind {
        /** The host refused the connection. */
        REFUSED,
        /** The name did not resolve, or the host did not respond. */
        NO_CONNECTION,
        /** The connection was established, but the server did not respond in time. */
        NO_RESPONSE,
        /** The TLS handshake failed, or the server closed the connection. */
        REJECTED
    }

    private final Kind kind;
    private final CertificateFault certificateFault;

    /** Creates an exception. */
    public ProbeException(Kind kind, String message) {
        this(kind, CertificateFault.NONE, message);
    }

    public ProbeException(Kind kind, CertificateFault certificateFault, String message) {
        super(message);
        this.kind = kind;
        this.certificateFault = certificateFault;
    }

    /** Returns the step that failed. */
    public Kind kind() {
        return kind;
    }

    public CertificateFault certificateFault() {
        return certificateFault;
    }
}
