package io.zookit.simulator;

import io.zookit.model.Acl;
import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.Xid;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** Encodes requests and decodes responses for one client connection, using the ZooKeeper client protocol. */
public final class ClientCodec {
    private static final int LENGTH_BYTES = 4;
    private static final int EPHEMERAL = 1;
    private static final int SEQUENTIAL = 2;
    private static final int ANY_VERSION = -1;

    private final LongFunction<byte[]> passwords;
    private final BiConsumer<Long, byte[]> onPassword;
    private final Deque<ClientOperation> pending = new ArrayDeque<>();
    private final ByteArrayOutputStream unfinished = new ByteArrayOutputStream();
    private boolean connected;

    /** Creates the codec for a new connection, whose caller encodes any request that resumes a session. */
    public ClientCodec() {
        passwords = sessionId -> new byte[0];
        onPassword = (sessionId, password) -> {};
    }

    /** Creates the codec for a new connection of a simulated client. */
    ClientCodec(World world, int client) {
        passwords = sessionId -> world.secrets.passwordOf(client, sessionId);
        onPassword = world.secrets::passwordIssued;
    }

    // ---- requests

    /** Returns the bytes of a frame. */
    public byte[] request(ClientFrame frame) {
        if (frame instanceof ClientFrame.Raw raw) {
            return raw.bytes();
        }
        JuteWriter writer = new JuteWriter(128);
        int start = writer.beginFrame();
        switch (frame) {
            case ClientFrame.Connect connect -> {
                writer.writeInt(0);
                writer.writeLong(connect.lastZxid());
                writer.writeInt(connect.timeoutMillis());
                writer.writeLong(connect.sessionId());
                writer.writeBuffer(passwords.apply(connect.sessionId()));
                writer.writeBoolean(connect.allowsReadOnly());
            }
            case ClientFrame.Request request -> {
                pending.addLast(request.operation());
                begin(writer, request.xid(), request.operation().opCode());
                body(writer, request.operation());
            }
            case ClientFrame.Rewatch rewatch -> {
                begin(writer, Xid.SET_WATCHES, OpCode.SET_WATCHES.code());
                writer.writeLong(rewatch.lastZxid());
                writer.writeStrings(rewatch.data());
                writer.writeStrings(rewatch.exists());
                writer.writeStrings(List.of());
            }
            default -> begin(writer, Xid.PING, OpCode.PING.code());
        }
        writer.endFrame(start);
        return writer.toByteArray();
    }

    private static void begin(JuteWriter writer, int xid, int opCode) {
        writer.writeInt(xid);
        writer.writeInt(opCode);
    }

    private static void body(JuteWriter writer, ClientOperation operation) {
        if (operation instanceof ClientOperation.Create create) {
            writer.writeString(create.path());
            writer.writeBuffer(create.value().getBytes(StandardCharsets.UTF_8));
            writer.writeAcls(Acl.OPEN_UNSAFE);
            writer.writeInt((create.ephemeral() ? EPHEMERAL : 0) | (create.sequential() ? SEQUENTIAL : 0));
        } else if (operation instanceof ClientOperation.SetData set) {
            writer.writeString(set.path());
            writer.writeBuffer(set.value().getBytes(StandardCharsets.UTF_8));
            writer.writeInt(set.version());
        } else if (operation instanceof ClientOperation.SetAcl set) {
            writer.writeString(set.path());
            writer.writeAcls(SimulatedAuthScheme.of(set.client()));
            writer.writeInt(ANY_VERSION);
        } else if (operation instanceof ClientOperation.Delete delete) {
            writer.writeString(delete.path());
            writer.writeInt(delete.version());
        } else if (operation instanceof ClientOperation.Multi multi) {
            for (ClientOperation part : multi.parts()) {
                partHeader(writer, part.opCode(), false);
                body(writer, part);
            }
            partHeader(writer, -1, true);
        } else if (operation instanceof ClientOperation.Read read) {
            writer.writeString(read.path());
            writer.writeBoolean(read.watch());
        } else if (operation instanceof ClientOperation.ReadAll all) {
            for (String path : all.paths()) {
                partHeader(writer, OpCode.GET_DATA.code(), false);
                body(writer, new ClientOperation.Read(path, false));
            }
            partHeader(writer, -1, true);
        } else if (operation instanceof ClientOperation.Exists exists) {
            writer.writeString(exists.path());
            writer.writeBoolean(true);
        } else if (operation instanceof ClientOperation.EncodedRead read) {
            writer.writeRaw(read.body(), 0, read.body().length);
        } else if (operation instanceof ClientOperation.Sync) {
            writer.writeString("/");
        } else if (operation instanceof ClientOperation.Reconfigure reconfigure) {
            writer.writeString(null);
            writer.writeString(null);
            writer.writeString(reconfigure.members());
            writer.writeLong(ANY_VERSION);
        }
    }

    private static void partHeader(JuteWriter writer, int type, boolean last) {
        writer.writeInt(type);
        writer.writeBoolean(last);
        writer.writeInt(-1);
    }

    // ---- responses

    /** Consumes bytes from the server and passes on each complete frame. */
    public void replies(ByteBuffer bytes, Consumer<ClientFrame> consumer) {
        byte[] more = new byte[bytes.remaining()];
        bytes.get(more);
        unfinished.writeBytes(more);
        ByteBuffer all = ByteBuffer.wrap(unfinished.toByteArray());
        while (all.remaining() >= LENGTH_BYTES && all.remaining() >= LENGTH_BYTES + all.getInt(all.position())) {
            int length = all.getInt();
            ClientFrame frame = frame(new JuteReader(all.slice(all.position(), length)));
            all.position(all.position() + length);
            if (frame != null) {
                consumer.accept(frame);
            }
        }
        unfinished.reset();
        unfinished.write(all.array(), all.position(), all.remaining());
    }

    private @Nullable ClientFrame frame(JuteReader reader) {
        if (!connected) {
            connected = true;
            reader.readInt();
            reader.readInt();
            long sessionId = reader.readLong();
            onPassword.accept(sessionId, Objects.requireNonNull(reader.readBuffer()));
            return new ClientFrame.Connected(sessionId, reader.readBoolean());
        }
        int xid = reader.readInt();
        long zxid = reader.readLong();
        ErrorCode error = errorOf(reader.readInt());
        switch (xid) {
            case Xid.NOTIFICATION -> {
                reader.readInt();
                reader.readInt();
                return new ClientFrame.Event(reader.readRequiredString());
            }
            case Xid.PING -> {
                return new ClientFrame.Ping();
            }
            case Xid.SET_WATCHES -> {
                return null;
            }
            default -> {}
        }
        ClientOperation operation = pending.removeFirst();
        return error == ErrorCode.OK
                ? answer(operation, xid, zxid, reader)
                : new ClientFrame.Reply(xid, zxid, error, null, null);
    }

    private static ClientFrame answer(ClientOperation operation, int xid, long zxid, JuteReader reader) {
        return switch (operation) {
            case ClientOperation.Create _ -> {
                reader.readRequiredString();
                yield new ClientFrame.Reply(xid, zxid, ErrorCode.OK, null, reader.readStat());
            }
            case ClientOperation.SetData _, ClientOperation.Exists _ ->
                new ClientFrame.Reply(xid, zxid, ErrorCode.OK, null, reader.readStat());
            case ClientOperation.Read _ -> {
                byte[] data = reader.readBuffer();
                String value = data == null ? "" : new String(data, StandardCharsets.UTF_8);
                yield new ClientFrame.Reply(xid, zxid, ErrorCode.OK, value, reader.readStat());
            }
            case ClientOperation.Multi _ -> new ClientFrame.Reply(xid, zxid, errorOfMulti(reader), null, null);
            default -> new ClientFrame.Reply(xid, zxid, ErrorCode.OK, null, null);
        };
    }

    /** Returns the first error in a multi response. If an operation fails, those before it carry the success code. */
    private static ErrorCode errorOfMulti(JuteReader reader) {
        int type = reader.readInt();
        boolean last = reader.readBoolean();
        reader.readInt();
        while (!last && type == OpCode.ERROR.code()) {
            ErrorCode error = errorOf(reader.readInt());
            if (error != ErrorCode.OK) {
                return error;
            }
            type = reader.readInt();
            last = reader.readBoolean();
            reader.readInt();
        }
        return ErrorCode.OK;
    }

    private static ErrorCode errorOf(int code) {
        for (ErrorCode error : ErrorCode.values()) {
            if (error.code() == code) {
                return error;
            }
        }
        throw new IllegalArgumentException("no error has the code " + code);
    }
}
