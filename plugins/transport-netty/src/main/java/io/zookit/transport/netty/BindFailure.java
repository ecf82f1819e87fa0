package io.zookit.transport.netty;

import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnsupportedAddressTypeException;

/** Explains why an address cannot be bound. The operating system's text depends on the locale, so the cause is found by binding another port. */
final class BindFailure {
    private static final int UNPRIVILEGED_PORT_MIN = 1024;

    private enum Cause {
        UNRESOLVED_HOST,
        FOREIGN_HOST,
        PORT,
        UNKNOWN
    }

    private BindFailure() {}

    /** Returns the error message, with the cause and a remedy. */
    static String message(InetSocketAddress address, Throwable reason) {
        String explanation = switch (cause(address)) {
            case UNRESOLVED_HOST ->
                "the host name cannot be resolved. Correct clientPortAddress or the DNS configuration.";
            case FOREIGN_HOST ->
                "the address does not belong to this machine. Correct clientPortAddress, or remove the setting to"
                        + " listen on all addresses.";
            case PORT ->
                address.getPort() < UNPRIVILEGED_PORT_MIN
                        ? reason.getMessage()
                                + ". Choose a port above 1023, or grant the permission to bind privileged ports."
                        : "the port is in use. Stop the process that listens there, or choose another port ("
                                + reason.getMessage() + ").";
            case UNKNOWN -> reason.getMessage() + ". Check clientPort and clientPortAddress.";
        };
        return "Cannot listen on " + address.getHostString() + ":" + address.getPort() + ": " + explanation;
    }

    /** Returns whether the port is the obstacle, because the host can be bound with another one. */
    static boolean isCausedByPort(InetSocketAddress address) {
        return cause(address) == Cause.PORT;
    }

    private static Cause cause(InetSocketAddress address) {
        if (address.isUnresolved()) {
            return Cause.UNRESOLVED_HOST;
        }
        try (SocketChannel probe = SocketChannel.open()) {
            probe.bind(new InetSocketAddress(address.getAddress(), 0));
            return address.getPort() == 0 ? Cause.UNKNOWN : Cause.PORT;
        } catch (BindException foreign) {
            return Cause.FOREIGN_HOST;
        } catch (IOException | UnsupportedAddressTypeException other) {
            return Cause.UNKNOWN;
        }
    }
}
