package io.zookit.simulator;

import io.zookit.integrity.DataRepair;
import io.zookit.integrity.IntegrityOptions;
import io.zookit.model.Acl;
import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.simulator.storage.SimulatedStorageLocation;
import io.zookit.simulator.world.RandomStream;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.TxnCodec;
import java.util.List;

/** Logs one session on the disk of a stopped member, through the storage layers of a standalone server. */
final class StandaloneRun implements AutoCloseable {
    private static final int SESSION_TIMEOUT_MILLIS = 1_000;

    private final SimulatedServer server;
    private final DataRepair data;
    private final long sessionId;
    private long zxid;

    StandaloneRun(SimulatedServer server, RandomStream random) {
        this.server = server;
        zxid = server.storage().lastZxid();
        sessionId = random.between(1, Integer.MAX_VALUE);
        SimulatedStorageLocation location = server.location(random);
        data = new DataRepair(location.newStorage(), location, new IntegrityOptions(0, true));
        data.open();
        data.recover(() -> data).runsStandalone();
        log(new Txn.CreateSession(SESSION_TIMEOUT_MILLIS));
    }

    /** Creates a znode, and returns its path. */
    String write() {
        String path = "/standalone-" + sessionId + "-" + zxid;
        log(new Txn.Create(OpCode.CREATE, path, new byte[0], Acl.OPEN_UNSAFE, false, 0, -1));
        return path;
    }

    private void log(Txn txn) {
        JuteWriter record = new JuteWriter(128);
        TxnCodec.write(
                record, new TxnHeader(sessionId, 1, ++zxid, server.clock().wallMillis()), txn, null);
        data.storage().log().append(zxid, record.toByteArray());
        data.storage().log().sync();
    }

    /** Ends the session, and kills the server. */
    @Override
    public void close() {
        log(new Txn.CloseSession(List.of()));
        server.restore(server.disk().afterKill());
    }
}
