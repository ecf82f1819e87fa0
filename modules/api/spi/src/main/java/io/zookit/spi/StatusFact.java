package io.zookit.spi;

/** A fact that a plugin adds to the status of its server, with {@link PluginContext#statusFact}. */
public sealed interface StatusFact {
    /** The TLS ports of a server. */
    enum Port {
        /** The client port. */
        CLIENT,
        /** The quorum and election ports. */
        QUORUM
    }

    /**
     * The certificates that a port treats as revoked. The status is degraded while a member lacks a revocation that another one has.
     *
     * @param port the port
     * @param count their number
     * @param fingerprint a hash of them that is equal on all members with the same revocations
     */
    record Revocations(Port port, long count, long fingerprint) implements StatusFact {}

    /**
     * The web console, which listens on {@code admin.serverAddress}.
     *
     * @param port the bound port
     * @param secure whether it uses TLS
     */
    record Console(int port, boolean secure) implements StatusFact {}
}
