package io.zookit.benchmarks;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Fills the tree with znodes of one kind. */
final class ZnodeCapacityLoad implements CapacityLoad {
    /** Apache ZooKeeper keeps its last 500 transactions on the heap, so larger multis would lower its figure. */
    private static final int CREATES_PER_MULTI = 25;

    private static final int BYTES_IN_FLIGHT = 400_000;
    private static final int BYTES_BESIDE_VALUE = 100;
    private static final int ROUNDS_BETWEEN_WAITS = 8;
    private static final int SAMPLES = 100;

    enum Kind {
        PERSISTENT,
        EPHEMERAL,
        /** Persistent, in one directory that is listed. */
        LISTED
    }

    private final CapacityEnsemble ensemble;
    private final int valueBytes;
    private final Kind kind;
    private final int sessions;
    private final int directories;
    private final int createsInFlight;
    private final int createsPerMulti;
    private int size;

    ZnodeCapacityLoad(CapacityEnsemble ensemble, int valueBytes, Kind kind, int sessions) {
        this.ensemble = ensemble;
        this.valueBytes = valueBytes;
        this.kind = kind;
        this.sessions = sessions;
        directories = kind == Kind.LISTED ? 1 : 32;
        createsInFlight = BYTES_IN_FLIGHT / (valueBytes + BYTES_BESIDE_VALUE);
        createsPerMulti = createsInFlight < CREATES_PER_MULTI ? 1 : CREATES_PER_MULTI;
    }

    @Override
    public void growTo(int target) throws IOException, InterruptedException {
        if (size == 0) {
            ensemble.clients().growTo(sessions);
            creator(0)
                    .createAll(IntStream.range(0, directories)
                            .mapToObj(this::directory)
                            .toList());
        }
        for (int round = 1; size < target; round++) {
            createUpTo(Math.min(target, size + createsInFlight));
            if (round % ROUNDS_BETWEEN_WAITS == 0) {
                ensemble.awaitMembers();
            }
        }
    }

    private void createUpTo(int target) throws IOException {
        List<ClientSocket> pending = new ArrayList<>();
        while (size < target) {
            int first = size;
            size = Math.min(target, (first / createsPerMulti + 1) * createsPerMulti);
            creator(first)
                    .sendNumbered(RequestFrames.multi(
                            IntStream.range(first, size).mapToObj(this::create).toList()));
            pending.add(creator(first));
        }
        for (ClientSocket socket : pending) {
            socket.receiveMultiSuccess();
        }
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public void resumeAndVerify() throws IOException {
        ensemble.clients().reconnect(CapacityClients.BATCH, List.of());
        ensemble.checkEachMember(this::verify);
    }

    private void verify(ClientSocket socket) throws IOException {
        long znodes = 0;
        for (int index = 0; index < directories; index++) {
            znodes += StoredZnode.read(socket, directory(index), 0).children();
        }
        StoredZnode.expect("the number of znodes", size, znodes);
        for (int index = size - 1; index >= 0; index -= size / SAMPLES + 1) {
            long owner = kind == Kind.EPHEMERAL ? creator(index).session().id() : 0;
            StoredZnode.expect(
                    "the owner of " + path(index),
                    owner,
                    StoredZnode.read(socket, path(index), valueBytes).ephemeralOwner());
        }
        if (kind == Kind.LISTED) {
            ByteBuffer listing = socket.call(RequestFrames.getChildren(0, directory(0), false));
            StoredZnode.expect("the number of listed children", size, listing.getInt(0));
            StoredZnode.expect("the length of the listing", ListedDirectory.bodyBytes(size), listing.limit());
        }
    }

    private ClientSocket creator(int index) {
        return ensemble.clients().get(index / createsPerMulti % sessions);
    }

    private ByteBuffer create(int index) {
        return kind == Kind.EPHEMERAL
                ? RequestFrames.createEphemeral(path(index), valueBytes)
                : RequestFrames.of(Workload.CREATE, 0, path(index), valueBytes);
    }

    private String directory(int index) {
        return "/directory-" + (10 + index % directories);
    }

    private String path(int index) {
        return directory(index) + "/member-" + (1_000_000_000L + index);
    }
}
