package io.zookit.consensus.zab;

import io.zookit.ensemble.TransferOutput;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.QuorumCodec;
import io.zookit.wire.QuorumMessage;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;

/**
 * Buffers packets and raw bytes so that they are sent in a few large writes. Not thread-safe; used only by the writer
 * thread of one connection.
 */
final class PacketOutput extends OutputStream implements TransferOutput {
    private static final int PIECE_BYTES = 256 << 10;

    private final OutputStream out;
    private final JuteWriter writer = new JuteWriter(8 << 10);

    PacketOutput(OutputStream out) {
        this.out = out;
    }

    @Override
    public void write(QuorumMessage message) throws IOException {
        QuorumCodec.write(writer, message);
        flushIfLarge();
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
        writer.writeRaw(bytes, offset, length);
        flushIfLarge();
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
    }
}
