package io.zookit.replication;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Acl;
import io.zookit.model.Id;
import io.zookit.model.PersistedStat;
import io.zookit.snapshotformat.SnapshotDecoder;
import io.zookit.snapshotformat.SnapshotFormatException;
import io.zookit.snapshotformat.SnapshotStream;
import io.zookit.spi.storage.SnapshotSink;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.Storage;
import io.zookit.storage.memory.MemoryStorageProvider;
import io.zookit.tck.PluginUnderTest;
import io.zookit.tree.DataTree;
import io.zookit.tree.TreeLoader;
import io.zookit.tree.TreeOptions;
import io.zookit.wire.JuteWriter;
import io.zookit.zab.membership.Membership;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Writing and reading the stream after a SNAP packet. */
class SnapshotStreamTest {
    private static final PersistedStat STAT = new PersistedStat(1, 2, 3, 4, 5, 6, 7, 8, 9);
    private static final List<Acl> DIGEST_ACL =
            List.of(new Acl(31, new Id("digest", "me:hash")), new Acl(1, Id.ANYONE));

    /** Records the content as text for comparison. */
    static final class Written implements SnapshotSink {
        final List<String> lines = new ArrayList<>();

        @Override
        public void session(long id, int timeoutMillis) {
            lines.add("session " + id + " " + timeoutMillis);
        }

        @Override
        public void node(String path, @Nullable ByteBuffer data, List<Acl> acl, PersistedStat stat) {
            byte[] bytes = data == null ? null : new byte[data.remaining()];
            if (bytes != null) {
                data.duplicate().get(bytes);
            }
            lines.add(path + " " + Arrays.toString(bytes) + " " + acl + " " + stat);
        }

        @Override
        public void end(@Nullable Long digest) {
            lines.add("end " + digest);
        }
    }

    private static byte[] streamed(Storage storage, long zxid) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        SnapshotStream.writeTransfer(sink -> storage.snapshots().read(zxid, sink), true, out);
        return out.toByteArray();
    }

    private static SnapshotDecoder decoder() {
        return new SnapshotDecoder(Long.MAX_VALUE, (path, acl) -> {});
    }

    private static Written read(byte[] bytes) throws IOException {
        Written written = new Written();
        assertTrue(decoder().readTransfer(ByteBuffer.wrap(bytes), written), "the stream is complete");
        return written;
    }

    private static byte[] sample() throws IOException {
        try (Storage storage = PluginUnderTest.create(
                new MemoryStorageProvider(), Map.of(), Path.of("snapshot"), Path.of("snapshot"))) {
            storage.open();
            try (SnapshotWriter writer = storage.snapshots().write(17)) {
                writer.session(1, 4000);
                writer.session(-2, 5000);
                writer.node("/", ByteBuffer.allocate(0), Acl.OPEN_UNSAFE, STAT);
                writer.node("/a", ByteBuffer.wrap(new byte[] {1, 2, 3}), DIGEST_ACL, STAT);
                writer.node("/a/ä", null, List.of(), STAT);
                writer.node("/b", ByteBuffer.wrap(new byte[300_000]), DIGEST_ACL, STAT);
                writer.end(null);
            }
            return streamed(storage, 17);
        }
    }

    @Test
    void snapshotRoundTrips() throws IOException {
        List<String> lines = read(sample()).lines;
        assertEquals(6, lines.size());
        assertEquals("session 1 4000", lines.get(0));
        assertEquals("session -2 5000", lines.get(1));
        assertEquals("/ [] " + Acl.OPEN_UNSAFE + " " + STAT, lines.get(2));
        assertEquals("/a [1, 2, 3] " + DIGEST_ACL + " " + STAT, lines.get(3));
        assertEquals("/a/ä null [] " + STAT, lines.get(4));
        assertTrue(lines.get(5).startsWith("/b "));
    }

    private static @Nullable Membership members(byte[] bytes) throws IOException {
        SnapshotInspector inspector = new SnapshotInspector(null, () -> {});
        assertTrue(decoder().readTransfer(ByteBuffer.wrap(bytes), inspector), "the stream is complete");
        return SnapshotReceiver.membersIn(inspector.config());
    }

    private static @Nullable Membership membersInSnapshotWith(String config) throws IOException {
        try (Storage storage =
                PluginUnderTest.create(new MemoryStorageProvider(), Map.of(), Path.of("members"), Path.of("members"))) {
            storage.open();
            try (SnapshotWriter writer = storage.snapshots().write(17)) {
                writer.node("/", null, Acl.OPEN_UNSAFE, STAT);
                writer.node("/zookeeper/config", UTF_8.encode(config), Acl.READ_UNSAFE, STAT);
                writer.node("/zookeeper/quota", null, Acl.OPEN_UNSAFE, STAT);
                writer.end(null);
            }
            byte[] bytes = streamed(storage, 17);
            return members(bytes);
        }
    }

    @Test
    void theMembershipIsReadFromTheStream() throws IOException {
        String members = "server.1=a:2888:3888:participant\nserver.2=b:2888:3888:observer\nversion=100000007";
        assertEquals(Membership.parse(members), membersInSnapshotWith(members));
        assertNull(membersInSnapshotWith(""), "members that were never changed");
        assertNull(membersInSnapshotWith("what a superuser has written"));
        assertNull(members(sample()));
    }

    @Test
    void theInitialStateIsThatOfAFreshTree() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        SnapshotStream.writeTransfer(SnapshotSender::initialState, true, out);
        DataTree tree = new DataTree(new TreeOptions(true, true));
        TreeLoader loader = tree.startLoad();
        SnapshotSink sink = new SnapshotSink() {
            @Override
            public void session(long id, int timeoutMillis) {
                throw new AssertionError("there are no sessions");
            }

            @Override
            public void node(String path, @Nullable ByteBuffer data, List<Acl> acl, PersistedStat stat) {
                loader.node(path, data, acl, stat);
            }

            @Override
            public void end(@Nullable Long digest) {
                throw new AssertionError("the caller ends it");
            }
        };
        assertTrue(decoder().readTransfer(ByteBuffer.wrap(out.toByteArray()), sink));
        loader.finish(0);
        assertEquals(1371985504, tree.digest());
        assertEquals(new DataTree(new TreeOptions(true, true)).nodeCount(), tree.nodeCount());
    }

    @Test
    void znodeWithAMissingAclIsAccessibleToNoClient() throws IOException {
        byte[] bytes = sample();
        // The offset of the only ACL's id: after the two sessions and the ACL count.
        int aclIdOffset = 4 + 2 * 12 + 4;
        ByteBuffer.wrap(bytes).putLong(aclIdOffset, 77);
        List<String> lines = read(bytes).lines;
        assertEquals("/a [1, 2, 3] " + Acl.NOBODY + " " + STAT, lines.get(3));
        assertTrue(lines.get(5).startsWith("/b "));
    }

    /** Each part is consumed once and completely, however the bytes are fragmented. */
    @Test
    void aStreamIsConsumedIncrementally() throws IOException {
        byte[] whole = sample();
        List<String> expected = read(whole).lines;
        for (int fragmentBytes : new int[] {1, 7, 100, 40_000}) {
            Written written = new Written();
            SnapshotDecoder incremental = decoder();
            int consumed = 0;
            // Single bytes only up to the large znode, whose start would be parsed again for each byte.
            for (int end = fragmentBytes;
                    end < whole.length && (fragmentBytes > 7 || end < 1_000);
                    end += fragmentBytes) {
                ByteBuffer arrived = ByteBuffer.wrap(whole, consumed, end - consumed);
                assertFalse(incremental.readTransfer(arrived, written), "the trailer has not arrived");
                consumed = arrived.position();
            }
            assertTrue(incremental.readTransfer(ByteBuffer.wrap(whole, consumed, whole.length - consumed), written));
            assertEquals(expected, written.lines);
        }
    }

    @Test
    void streamWithAnInvalidTrailerIsRejected() throws IOException {
        byte[] bytes = sample();
        bytes[bytes.length - 1]++;
        assertThrows(SnapshotFormatException.class, () -> read(bytes));
    }

    @Test
    void impossibleCountsAndLengthsAreRefused() {
        JuteWriter sessions = new JuteWriter(8);
        sessions.writeInt(-5);
        assertThrows(SnapshotFormatException.class, () -> read(sessions.toByteArray()));
        JuteWriter path = new JuteWriter(16);
        path.writeInt(0);
        path.writeInt(0);
        path.writeInt(Integer.MAX_VALUE);
        assertThrows(SnapshotFormatException.class, () -> read(path.toByteArray()));
    }
}
