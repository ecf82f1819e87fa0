package org.apache.zookeeper.client;

import io.zookit.client.SecureSockets;
import io.zookit.config.Config;
import io.zookit.launchers.Tools;
import io.zookit.memberstatus.FourLetterClient;
import java.io.IOException;

/** Sends a four-letter command, under Apache ZooKeeper's class name. */
public final class FourLetterWordMain {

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
            System.out.println(
                    FourLetterClient.send(args[0], port, args[2], SecureSockets.of(Config.processProperties())));
        } catch (IOException | IllegalArgumentException refused) {
            String reason =
                    refused instanceof IOException failure ? SecureSockets.reason(failure) : refused.getMessage();
            System.err.println("No response over TLS from " + args[0] + ":" + port + ": " + reason);
            System.exit(1);
        }
    }
}
