package io.zookit.spi.transport;

import io.zookit.spi.PluginKind;
import io.zookit.spi.PluginProvider;

/**
 * Provides a {@link Transport}.
 *
 * <p>A transport for something other than TCP, such as a Unix domain socket, defines its own setting for the location. It must report the
 * host and port that the server passed as its listen address, and loopback as each client's address. To test it, override {@code connect}
 * in {@code TransportContract} and {@code ServedPluginContract}, and return false from {@code plainTcp}.
 */
public interface TransportProvider extends PluginProvider<Transport> {
    @Override
    default PluginKind kind() {
        return PluginKind.TRANSPORT;
    }
}
