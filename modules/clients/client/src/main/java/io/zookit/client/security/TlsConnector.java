package io.zookit.client.security;

import io.zookit.spi.SettingException;
import io.zookit.tls.ClientTls;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.util.Map;

/** Creates TLS transports. */
public final class TlsConnector implements Connector {
    /** The prefix of the TLS properties. */
    public static final String PREFIX = "zookeeper.ssl.";

    private final ClientTls tls;

    private TlsConnector(ClientTls tls) {
        this.tls = tls;
    }

    /** @throws IllegalArgumentException if a TLS property, or a file that it names, is invalid */
    static Connector open(Map<String, String> properties) {
        return new TlsConnector(read(properties));
    }

    /**
     * Reads the TLS configuration, for callers that use their own sockets.
     *
     * @throws IllegalArgumentException if a TLS property, or a file that it names, is invalid
     */
    public static ClientTls read(Map<String, String> properties) {
        try {
            return ClientTls.open(new PropertySettings(ClientTls.settings(PREFIX), properties), PREFIX);
        } catch (SettingException wrong) {
            throw new IllegalArgumentException(wrong.getMessage(), wrong);
        }
    }

    /** Like {@link ClientSecurity#of(Map, boolean)} for one session, with a TLS configuration that has already been read. */
    public static ClientSecurity security(ClientTls tls, Map<String, String> properties) {
        return ClientSecurity.of(new TlsConnector(tls), properties, false);
    }

    @Override
    public Wire wire(SocketChannel channel, String host, int port) throws IOException {
        return new TlsWire(channel, tls.engine(host, port));
    }
}
