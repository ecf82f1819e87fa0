package io.zookit.transport.netty;

import io.zookit.spi.PluginContext;
import io.zookit.spi.Setting;
import io.zookit.spi.StatusFact;
import io.zookit.spi.transport.Transport;
import io.zookit.spi.transport.TransportException;
import io.zookit.spi.transport.TransportProvider;
import io.zookit.tls.CertificateHealth;
import io.zookit.tls.RevocationSummary;
import io.zookit.tls.ServerTls;
import java.util.List;

/** Provides the {@code netty} transport plugin. */
public final class NettyTransportProvider implements TransportProvider {
    /** Called by the service loader. */
    public NettyTransportProvider() {}

    @Override
    public String id() {
        return "netty";
    }

    @Override
    public List<Setting> settings() {
        return NettySettings.DECLARED;
    }

    @Override
    public boolean isPublicSetting(String name) {
        return true;
    }

    @Override
    public Transport create(PluginContext context) {
        requireNetty();
        NettySettings settings = NettySettings.read(context.settings(), context.memoryBudget());
        NettyTransport transport = new NettyTransport(
                settings,
                context.threads("transport"),
                context.threads("tls-outbound"),
                () -> new Encryption(
                        ServerTls.openBesideQuorum(
                                context.settings(), context.clock(), NettySettings.ownHosts(context.settings())),
                        OpenSslEngines.isSelected(context.settings()),
                        settings.firstByteMillis(),
                        settings.handshakesMax(),
                        context.threads("tls")));
        if (settings.portUnification()) {
            transport.prepareSecure();
        }
        context.measure("outstanding_tls_handshake", () -> transport.tlsMetric(Encryption::handshakes));
        context.measure("unsuccessful_handshake", () -> transport.tlsMetric(Encryption::failedHandshakes));
        context.measure("tls_handshake_exceeded", () -> transport.tlsMetric(Encryption::rejectedHandshakes));
        CertificateHealth.register(context, () -> transport.tls().map(ServerTls::health));
        RevocationSummary.register(
                context, StatusFact.Port.CLIENT, () -> transport.tls().flatMap(ServerTls::revocations));
        context.readinessCheck(transport::readinessFailure);
        return transport;
    }

    /** Fails unless Netty 4.2 is available. An embedding application may have selected an older Netty. */
    private static void requireNetty() {
        try {
            Class.forName("io.netty.channel.IoHandlerFactory", false, NettyTransportProvider.class.getClassLoader());
        } catch (ClassNotFoundException missing) {
            throw new TransportException(
                    "The transport netty requires Netty 4.2, but the application has an older version or none."
                            + " Import io.netty:netty-bom 4.2, or depend on zookit-transport-selector and set plugin.transport=selector",
                    missing);
        }
    }
}
