package io.zookit.recipes;

import io.zookit.model.OpCode;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;

/** Closes a client's session from another connection. To the client, the session appears to have expired. */
final class SessionKiller {
    private static final int PASSWORD_BYTES = 16;

    private SessionKiller() {}

    /**
     * Returns when the server has closed the session.
     *
     * @param port the server's port
     * @param greeting the connect response, which has the session id and the password
     */
    static void bring(int port, byte[] greeting) throws IOException {
        ByteBuffer known = ByteBuffer.wrap(greeting);
        int version = known.getInt();
        int timeout = known.getInt();
        long session = known.getLong();
        byte[] password = new byte[PASSWORD_BYTES];
        known.getInt();
        known.get(password);
        try (Socket own = new Socket(InetAddress.getLoopbackAddress(), port)) {
            DataInputStream in = new DataInputStream(own.getInputStream());
            ByteBuffer again = ByteBuffer.allocate(48);
            again.putInt(44).putInt(version).putLong(0).putInt(timeout);
            again.putLong(session).putInt(PASSWORD_BYTES).put(password);
            own.getOutputStream().write(again.array());
            in.readNBytes(in.readInt());
            ByteBuffer end = ByteBuffer.allocate(12).putInt(8).putInt(1).putInt(OpCode.CLOSE_SESSION.code());
            own.getOutputStream().write(end.array());
            in.readNBytes(in.readInt());
        }
    }
}
