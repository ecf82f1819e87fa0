package org.apache.zookeeper.client;

import io.zookit.client.SecureSockets;
import io.zookit.config.Config;
import io.zookit.config.ConfigEntry;
import io.zookit.launchers.Tools;
import io.zookit.status.FourLetterClient;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Sends a four-letter command, under Apache ZooKeeper's class name. */
public final class FourLetterWordMain {
    /** The system property in which {@code zkServer.sh} passes the configuration file of the queried server. */
    private static final String CONFIGURATION = "zookit.config";

    private static final String CLIENT_KEYS = "zookeeper.ssl.";
    private static final List<String> SERVER_KEYS = List.of("ssl.", "transport.netty.ssl.");
    private static final int ARGUMENTS_MIN = 3;

    private FourLetterWordMain() {}

    /**
     * Prints the response to a command. The arguments are the host, the port, the command and, for TLS, {@code true}.
     */
    public static void main(String[] args) throws IOException {
        if (args.length < ARGUMENTS_MIN || args.length > ARGUMENTS_MIN + 1) {
            System.out.println("Usage: FourLetterWordMain <host> <port> <cmd> <secure(optional)>");
            return;
        }
        int port = Integer.parseInt(args[1]);
        if (args.length == ARGUMENTS_MIN || !Boolean.parseBoolean(args[ARGUMENTS_MIN])) {
            System.out.println(FourLetterClient.send(args[0], port, args[2]));
            return;
        }
        Tools.require("io.zookit.client.SecureSockets");
        try {
            System.out.println(FourLetterClient.send(args[0], port, args[2], SecureSockets.of(properties())));
        } catch (IOException | IllegalArgumentException refused) {
            String reason =
                    refused instanceof IOException failure ? SecureSockets.reason(failure) : refused.getMessage();
            System.err.println("No response over TLS from " + args[0] + ":" + port + ": " + reason);
            System.exit(1);
        }
    }

    /**
     * Returns the client TLS properties. If there are none, uses the server's own TLS settings without hostname
     * verification, because its certificate may not cover the name used locally.
     */
    private static Map<String, String> properties() {
        Map<String, String> process = Config.processProperties();
        String file = process.get(CONFIGURATION);
        if (file == null || process.keySet().stream().anyMatch(name -> name.startsWith(CLIENT_KEYS))) {
            return process;
        }
        Map<String, String> own = new HashMap<>();
        for (ConfigEntry entry : Config.read(List.of(file), process).entries()) {
            SERVER_KEYS.stream()
                    .filter(entry.key()::startsWith)
                    .forEach(keys -> own.put(CLIENT_KEYS + entry.key().substring(keys.length()), entry.value()));
        }
        own.put(CLIENT_KEYS + "hostnameVerification", "false");
        return own;
    }
}
