package io.zookit.cli.common;

import io.zookit.server.local.LocalSocket;
import io.zookit.wire.MemberQuery;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;

/** The running server that has a storage open. It reads and purges that storage for the tool. */
public record LocalServer(DataLocation place, LocalSocket socket) {
    /**
     * Returns the server, if one is running and offers this.
     *
     * @throws ToolException if that is unknown
     */
    public static Optional<LocalServer> of(DataLocation place) {
        LocalSocket socket = LocalSocket.ofStorage(place.config());
        try {
            return socket.isServed() ? Optional.of(new LocalServer(place, socket)) : Optional.empty();
        } catch (IOException failure) {
            throw new ToolException("Cannot reach the server through " + socket.file() + ": " + failure.getMessage()
                    + ". Run the command as the server's user, or with --server as the superuser.");
        }
    }

    /** Returns the output of a query. */
    public byte[] run(MemberQuery query) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        run(query, output::writeBytes);
        return output.toByteArray();
    }

    /** Passes on each part of a query's output as it arrives. */
    public void run(MemberQuery query, Consumer<byte[]> output) {
        try {
            socket.run(query, output);
        } catch (IOException failure) {
            throw new ToolException("The server that uses " + place.text() + " has not completed the request: "
                    + Console.reason(failure) + ".");
        }
    }
}
