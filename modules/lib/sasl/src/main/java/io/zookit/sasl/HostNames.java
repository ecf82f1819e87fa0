package io.zookit.sasl;

import java.net.InetAddress;
import java.net.UnknownHostException;

/** Finds the canonical DNS name of a host, which Kerberos principals use instead of an alias. The lookups block. */
public final class HostNames {
    private HostNames() {}

    /** Returns the canonical name of a host's address, or the host if the reverse lookup fails. */
    public static String canonical(InetAddress address, String host) {
        String canonical = address.getCanonicalHostName();
        return canonical.equals(address.getHostAddress()) ? host : canonical;
    }

    /** Returns the canonical name of a host, or the host if it does not resolve at present. */
    public static String canonical(String host) {
        try {
            return canonical(InetAddress.getByName(host), host);
        } catch (UnknownHostException unresolved) {
            return host;
        }
    }
}
