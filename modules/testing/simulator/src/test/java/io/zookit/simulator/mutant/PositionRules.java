package io.zookit.simulator.mutant;

import io.zookit.integrity.DataRepair;
import io.zookit.integrity.DataState;
import io.zookit.integrity.IntegrityOptions;
import io.zookit.integrity.StateReader;
import io.zookit.model.Zxid;
import io.zookit.simulator.storage.SimulatedStorageLocation;
import io.zookit.simulator.storage.Storages;
import io.zookit.spi.ServerClock;
import io.zookit.spi.storage.Storage;
import io.zookit.tck.SimulatedDisk;
import io.zookit.wire.StoredValue;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;

/** Returns the violated rules of the durable position, among those that random faults rarely test. */
public final class PositionRules implements Supplier<List<String>> {
    private static final byte[] RECORD = {1};

    private final Storages storages = new Storages(getClass().getClassLoader(), 4);

    /** For the class loader. */
    public PositionRules() {}

    @Override
    public List<String> get() {
        List<String> violated = new ArrayList<>();
        if (!detectsTheMissingEndOfAnEpoch()) {
            violated.add("no jump to a new epoch");
        }
        if (!copyIsUnconfirmedAfterACrash()) {
            violated.add("a copy stays unconfirmed");
        }
        return violated;
    }

    private boolean detectsTheMissingEndOfAnEpoch() {
        SimulatedDisk disk = new SimulatedDisk();
        try (DataRepair repair = open(disk)) {
            append(repair.storage(), Zxid.of(1, 1), Zxid.of(1, 2), Zxid.of(2, 1));
            repair.savePosition(false);
        }
        try (Storage files = storage(disk)) {
            files.open();
            files.log().truncateAfter(Zxid.of(1, 1));
            append(files, Zxid.of(2, 1));
        }
        try (DataRepair repair = open(disk)) {
            return repair.state() == DataState.DAMAGED;
        }
    }

    private boolean copyIsUnconfirmedAfterACrash() {
        SimulatedDisk disk = new SimulatedDisk();
        try (DataRepair repair = open(disk)) {
            repair.storage().values().put(StoredValue.UNSYNCED.key(), "yes".getBytes(StandardCharsets.UTF_8));
            append(repair.storage(), Zxid.of(1, 1));
            try (DataRepair restarted = open(disk.afterKill())) {
                return restarted.isUnconfirmed();
            }
        }
    }

    private static void append(Storage storage, long... zxids) {
        for (long zxid : zxids) {
            storage.log().append(zxid, RECORD);
        }
        storage.log().sync();
    }

    private DataRepair open(SimulatedDisk disk) {
        SimulatedStorageLocation location = new SimulatedStorageLocation(disk, () -> storage(disk), () -> true);
        DataRepair repair = new DataRepair(location.newStorage(), location, new IntegrityOptions(3, true));
        repair.open();
        var unused =
                repair.recover(() -> new StateReader(repair.storage(), skipped -> {}).replay((zxid, record) -> {}));
        return repair;
    }

    private Storage storage(SimulatedDisk disk) {
        return storages.create("mapdb", disk, ServerClock.system(), new SplittableRandom(1));
    }
}
