package io.zookit.benchmarks;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;

/** Creates one znode through a follower, while each member has an idle client that must stay connected. */
final class RequestCapacityLoad implements CapacityLoad {
    private static final String PATH = "/large";

    private final CapacityEnsemble ensemble;
    private int kilobytes;

    RequestCapacityLoad(CapacityEnsemble ensemble) {
        this.ensemble = ensemble;
    }

    @Override
    public void growTo(int target) throws IOException, InterruptedException {
        kilobytes = target;
        try (ClientSockets sockets = new ClientSockets()) {
            List<ClientSocket> idle = new ArrayList<>();
            for (InetSocketAddress member : ensemble.group().addresses()) {
                idle.add(sockets.open(member));
            }
            sockets.open(ensemble.group().address(ensemble.follower()))
                    .call(RequestFrames.of(Workload.CREATE, 0, PATH, valueBytes()));
            ensemble.awaitMembers();
            for (ClientSocket socket : idle) {
                socket.exists(PATH);
            }
        }
    }

    @Override
    public int size() {
        return kilobytes;
    }

    @Override
    public void resumeAndVerify() throws IOException {
        ensemble.checkEachMember(socket -> StoredZnode.read(socket, PATH, valueBytes()));
    }

    private int valueBytes() {
        return Math.multiplyExact(kilobytes, 1_000);
    }
}
