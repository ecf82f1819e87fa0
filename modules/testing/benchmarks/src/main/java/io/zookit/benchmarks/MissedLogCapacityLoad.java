package io.zookit.benchmarks;

import java.io.IOException;
import java.nio.ByteBuffer;

/** Overwrites one znode while a follower is down, and then kills the leader, so that the quorum needs that follower. */
final class MissedLogCapacityLoad implements CapacityLoad {
    private static final String PATH = "/state";
    private static final int VALUE_BYTES = 20_000;
    private static final int WRITES_PER_MEGABYTE = 1_000_000 / VALUE_BYTES;

    private final CapacityEnsemble ensemble;
    private int megabytes;

    MissedLogCapacityLoad(CapacityEnsemble ensemble) {
        this.ensemble = ensemble;
    }

    @Override
    public void growTo(int target) throws IOException, InterruptedException {
        ensemble.clients().growTo(1);
        ClientSocket writer = ensemble.clients().get(0);
        writer.create(PATH);
        ensemble.awaitMembers();
        ServerGroup group = ensemble.group();
        int late = ensemble.follower();
        group.kill(late);
        ByteBuffer request = RequestFrames.of(Workload.SET, 0, PATH, VALUE_BYTES);
        while (megabytes < target) {
            megabytes++;
            for (int write = 0; write < WRITES_PER_MEGABYTE; write++) {
                writer.sendNumbered(request.rewind());
            }
            for (int write = 0; write < WRITES_PER_MEGABYTE; write++) {
                writer.receiveSuccess();
            }
            ensemble.reportProgress();
        }
        int leader = group.awaitLeader();
        group.kill(leader);
        group.restart(late);
        ensemble.reportProgress();
        group.restart(leader);
    }

    @Override
    public int size() {
        return megabytes;
    }

    @Override
    public void resumeAndVerify() throws IOException {
        ensemble.checkEachMember(socket -> StoredZnode.expect(
                "the version",
                (long) megabytes * WRITES_PER_MEGABYTE,
                StoredZnode.read(socket, PATH, VALUE_BYTES).version()));
    }
}
