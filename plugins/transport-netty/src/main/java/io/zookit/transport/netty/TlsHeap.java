package io.zookit.transport.netty;

import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.util.List;

/**
 * The heap that TLS adds to a connection. {@code TlsHeapTest} compares these estimates with measurements.
 *
 * <p>The test measures the heap after full collections, with the JDK's client. A connection on a port with TLS is
 * charged for a handshake until that is complete, or until its first byte shows plaintext.
 */
final class TlsHeap {
    /** The most that a connection holds at any step of an ordinary handshake. */
    static final int HANDSHAKE_BYTES = 20 << 10;

    /** An idle engine with its keys and its session, and Netty's handler. */
    private static final int ESTABLISHED_BYTES = 8 << 10;

    /** A parsed certificate takes this much, plus a multiple of its encoded size. */
    private static final int CERTIFICATE_BYTES = 2 << 10;

    private static final int BYTES_PER_ENCODED_BYTE = 4;

    private TlsHeap() {}

    /** Returns the heap after the handshake, for a peer that has presented these certificates. */
    static int establishedBytes(List<X509Certificate> certificates) {
        int bytes = ESTABLISHED_BYTES;
        for (X509Certificate certificate : certificates) {
            try {
                bytes += CERTIFICATE_BYTES + BYTES_PER_ENCODED_BYTE * certificate.getEncoded().length;
            } catch (CertificateEncodingException impossible) {
                throw new IllegalStateException("a received certificate has no encoding", impossible);
            }
        }
        return bytes;
    }
}
