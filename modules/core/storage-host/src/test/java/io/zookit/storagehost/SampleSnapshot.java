package io.zookit.storagehost;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.model.Acl;
import io.zookit.model.PersistedStat;
import io.zookit.spi.storage.SnapshotSink;
import io.zookit.spi.storage.SnapshotStore;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.Storage;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** A snapshot with a session, two ACLs, a znode without data, and enough znodes for several chunks. */
public final class SampleSnapshot implements SnapshotSink {
    public static final PersistedStat STAT = new PersistedStat(1, 2, 3, 4, 5, 6, 7, 8, 9);

    private final List<String> entries = new ArrayList<>();

    private SampleSnapshot() {}

    /** Returns the data of the last znode of the snapshot with a zxid. */
    public static byte[] lastData(long zxid) {
        return ("last of " + zxid).getBytes(UTF_8);
    }

    /** Passes everything but the end to a sink. */
    public static void writeContent(SnapshotSink sink, long zxid) {
        sink.session(7, 30_000);
        sink.node("/", null, Acl.OPEN_UNSAFE, STAT);
        for (int i = 0; i < 20; i++) {
            sink.node("/é" + i, ByteBuffer.wrap(ExpectedLog.body(zxid, i * 1_000)), Acl.READ_UNSAFE, STAT);
        }
        sink.node("/last", ByteBuffer.wrap(lastData(zxid)), Acl.OPEN_UNSAFE, STAT);
    }

    public static void write(Storage storage, long zxid) {
        try (SnapshotWriter writer = storage.snapshots().write(zxid)) {
            writeContent(writer, zxid);
            writer.end(zxid);
        }
    }

    public static void assertIn(SnapshotStore store, long zxid) {
        SampleSnapshot expected = new SampleSnapshot();
        writeContent(expected, zxid);
        expected.end(zxid);
        SampleSnapshot actual = new SampleSnapshot();
        store.read(zxid, actual);
        assertEquals(expected.entries, actual.entries);
    }

    @Override
    public void session(long id, int timeoutMillis) {
        entries.add("session " + id + " " + timeoutMillis);
    }

    @Override
    public void node(String path, ByteBuffer data, List<Acl> acl, PersistedStat stat) {
        entries.add(path + " " + (data == null ? null : data.hashCode()) + " " + acl + " " + stat);
    }

    @Override
    public void end(Long digest) {
        entries.add("end " + digest);
    }
}
