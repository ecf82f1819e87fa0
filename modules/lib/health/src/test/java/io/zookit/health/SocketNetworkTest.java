package io.zookit.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.zookit.memberstatus.CertificateFault;
import io.zookit.memberstatus.Network;
import io.zookit.memberstatus.ProbeException;
import io.zookit.memberstatus.SocketNetwork;
import io.zookit.wire.Endpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertPathValidatorException.BasicReason;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.Test;

class SocketNetworkTest {
    @Test
    void anObservationCarriesTheCauseOfAFailedHandshake() throws IOException {
        assertEquals(CertificateFault.OUT_OF_DATE, faultOf(new CertificateExpiredException()));
        assertEquals(CertificateFault.OUT_OF_DATE, faultOf(new CertificateNotYetValidException()));
        assertEquals(CertificateFault.REVOKED, faultOf(invalidPath(BasicReason.REVOKED)));
        assertEquals(CertificateFault.NONE, faultOf(invalidPath(BasicReason.INVALID_SIGNATURE)));
    }

    private static Exception invalidPath(BasicReason reason) {
        return new CertPathValidatorException("invalid", null, null, -1, reason);
    }

    private static CertificateFault faultOf(Exception cause) throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Endpoint address = new Endpoint(server.getInetAddress().getHostAddress(), server.getLocalPort());
            Network network = new SocketNetwork(new FailingHandshake(cause), 60_000);
            ProbeException failure = assertThrows(ProbeException.class, () -> network.request(address, "srvr"));
            return Observation.failed(address, failure).withId(3L).certificateFault();
        }
    }

    private static final class FailingHandshake extends SSLSocketFactory {
        private final Exception cause;

        FailingHandshake(Exception cause) {
            this.cause = cause;
        }

        @Override
        public Socket createSocket(Socket connected, String host, int port, boolean autoClose) throws IOException {
            return createSocket(host, port);
        }

        @Override
        public Socket createSocket(String host, int port) throws IOException {
            throw new SSLException("the handshake failed", cause);
        }

        @Override
        public Socket createSocket(String host, int port, InetAddress from, int fromPort) throws IOException {
            return createSocket(host, port);
        }

        @Override
        public Socket createSocket(InetAddress host, int port) throws IOException {
            return createSocket(host.getHostAddress(), port);
        }

        @Override
        public Socket createSocket(InetAddress host, int port, InetAddress from, int fromPort) throws IOException {
            return createSocket(host, port);
        }

        @Override
        public String[] getDefaultCipherSuites() {
            return new String[0];
        }

        @Override
        public String[] getSupportedCipherSuites() {
            return new String[0];
        }
    }
}
