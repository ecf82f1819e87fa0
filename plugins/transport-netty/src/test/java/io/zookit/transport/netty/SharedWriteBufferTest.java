package io.zookit.transport.netty;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class SharedWriteBufferTest {
    private final SharedWriteBuffer buffer = new SharedWriteBuffer(() -> {});
    private final Random random = new Random(1);

    /** The few lengths and offsets make consecutive responses often equal in some respects, and different in others. */
    @Test
    void eachConnectionReceivesItsOwnBytesWhenBodiesAreShared() throws IOException {
        List<byte[]> bodies = List.of(randomBytes(1_000), randomBytes(1_000));
        for (int connection = 0; connection < 5_000; connection++) {
            List<ByteBuffer> parts = new ArrayList<>();
            parts.add(ByteBuffer.wrap(randomBytes(20 + random.nextInt(2))));
            for (int count = random.nextInt(3); count > 0; count--) {
                ByteBuffer body =
                        ByteBuffer.wrap(bodies.get(random.nextInt(2)), random.nextInt(2), 900 + random.nextInt(2));
                parts.add(random.nextInt(10) == 0 ? body.asReadOnlyBuffer() : body.slice());
            }
            parts.add(ByteBuffer.wrap(randomBytes(68)));
            ByteArrayOutputStream written = new ByteArrayOutputStream();

            buffer.write(parts, new SharedWriteBuffer.Share(), Channels.newChannel(written));

            assertArrayEquals(concatenate(parts), written.toByteArray(), "connection " + connection);
        }
    }

    private byte[] randomBytes(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }

    private static byte[] concatenate(List<ByteBuffer> parts) {
        ByteBuffer all = ByteBuffer.allocate(
                parts.stream().mapToInt(ByteBuffer::remaining).sum());
        parts.forEach(all::put);
        return all.array();
    }
}
