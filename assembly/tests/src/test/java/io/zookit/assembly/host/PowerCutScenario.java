package io.zookit.assembly.host;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** What a server does while its disk is recorded, and with which storage it starts. */
record PowerCutScenario(Activity activity, String storage, boolean hasLogVolume) {
    /** The id of the server on the recorded disk. */
    static final int RECORDED = 3;

    enum Activity {
        /** Starts on an empty disk, takes snapshots, and restarts. */
        FIRST_START,
        /** The control: the same with {@code forceSync=no}. */
        WITHOUT_FSYNC,
        /** Purges a backlog that is too large for a sync after each deletion. */
        PURGE,
        /** Is converted to the other storage, and starts with it. */
        CONVERSION,
        /** Receives the log from member 1, and forms a quorum with it. After the cut, no other member has the later writes. */
        LOG_TRANSFER,
        /** The same with a snapshot. */
        SNAPSHOT_TRANSFER,
        /** Joins members 1 and 2 with an empty disk. */
        EMPTY_MEMBER
    }

    static List<PowerCutScenario> all() {
        List<PowerCutScenario> all = new ArrayList<>();
        for (Activity activity : Activity.values()) {
            for (String storage : List.of("mapdb", "files")) {
                all.add(new PowerCutScenario(activity, storage, false));
                all.add(new PowerCutScenario(activity, storage, true));
            }
        }
        return all;
    }

    /** Returns the other members that run after the cut. A standalone server has none. */
    List<Integer> peers() {
        return switch (activity) {
            case LOG_TRANSFER, SNAPSHOT_TRANSFER -> List.of(2);
            case EMPTY_MEMBER -> List.of(1, 2);
            default -> List.of();
        };
    }

    /** Returns the znode that a write creates. Writes are numbered from 0. */
    static String path(int write) {
        return "/write-" + write;
    }

    /** Returns the data of that znode. Some span several blocks, so that a cut can tear them. */
    static byte[] data(int write) {
        byte[] data = new byte[write % 4 == 1 ? 9_000 : 100];
        new Random(write).nextBytes(data);
        return data;
    }

    @Override
    public String toString() {
        return activity + "-" + storage + (hasLogVolume ? "-two-volumes" : "-one-volume");
    }
}
