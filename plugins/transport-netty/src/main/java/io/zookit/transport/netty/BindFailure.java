package io.zookit.transport.netty;

import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/** Builds the error message for an address that cannot be bound, with the cause and a remedy. */
final class BindFailure {
    private BindFailure() {}

    static String message(InetSocketAddress address, Throwable reason) {
        return "Cannot listen on " + address.getHostString() + ":" + address.getPort() + ": "
                + explanation(address, reason);
    }

    /** Returns whether the operating system reported that the address is already in use. */
    static boolean isInUse(@Nullable Throwable reason) {
        return reason != null && String.valueOf(reason.getMessage()).contains("in use");
    }

    private static String explanation(InetSocketAddress address, Throwable reason) {
        if (address.isUnresolved()) {
            return "the host name cannot be resolved. Correct clientPortAddress or the DNS configuration.";
        }
        String message = String.valueOf(reason.getMessage());
        if (isInUse(reason)) {
            return "the port is in use. Stop the process that listens there, or choose another port.";
        }
        if (message.contains("Cannot assign")) {
            return "the address does not belong to this machine. Correct clientPortAddress, or remove the setting to"
                    + " listen on all addresses.";
        }
        if (message.contains("ermission denied")) {
            return "permission denied. Choose a port above 1023, or grant the permission to bind privileged ports.";
        }
        return message + ". Check clientPort and clientPortAddress.";
    }
}
