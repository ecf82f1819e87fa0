package io.zookit.consensus.zab;

import io.zookit.replication.TransferOutput;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.QuorumCodec;
import io.zookit.wire.QuorumMessage;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Buffers packets and raw bytes so that they are sent in a few large writes. Not thread-safe; used only by the writer
 * thread of one connection.
 */
final class PacketOutput extends OutputStream implements TransferOutput {
    private static final int PIECE_BYTES = 128 << 10;

    private final OutputStream out;
    private final JuteWriter writer = new JuteWriter(8 << 10);

    PacketOutput(OutputStream out) {
        this.out = out;
    }

    @Override
    public void write(QuorumMessage message) throws IOException {
        if (LinkOutput.bytes(message) < PIECE_BYTES) {
            QuorumCodec.write(writer, message);
            flushIfLarge();
            return;
        }
        // A copy of a large payload for each learner might not fit into the heap.
        JuteWriter sharing = new JuteWriter(64, PIECE_BYTES);
        QuorumCodec.write(sharing, message);
        List<ByteBuffer> parts = new ArrayList<>();
        sharing.takeParts((source, offset, length, shared) -> parts.add(ByteBuffer.wrap(source, offset, length)));
        for (ByteBuffer part : parts) {
            write(part.array(), part.arrayOffset() + part.position(), part.remaining());
        }
    }

    @Override
    public OutputStream raw() {
        return this;
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value});
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        if (length < PIECE_BYTES) {
            writer.writeRaw(bytes, offset, length);
            flushIfLarge();
        } else {
            flush();
            out.write(bytes, offset, length);
        }
    }

    private void flushIfLarge() throws IOException {
        if (writer.size() >= PIECE_BYTES) {
            flush();
        }
    }

    @Override
    public void flush() throws IOException {
        if (writer.size() > 0) {
            ByteBuffer bytes = writer.toByteBuffer();
            out.write(bytes.array(), bytes.arrayOffset() + bytes.position(), bytes.remaining());
            writer.clear();
        }
        out.flush();
    }
}
