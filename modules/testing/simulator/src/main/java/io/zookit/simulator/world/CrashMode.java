package io.zookit.simulator.world;

import io.zookit.tck.SimulatedDisk;

/** The kinds of server crash, which differ in how much unsynced data survives. */
public enum CrashMode {
    /** Power loss that discards all unsynced data. */
    LOSES_ALL,
    /** A process crash without power loss. All data remains readable, but unsynced data is still not durable. */
    KEEPS_ALL,
    /** Power loss that keeps an arbitrary subset of the unsynced sectors and directory changes. */
    ADVERSARIAL;

    /** Returns the state of the disk after this kind of crash. */
    public SimulatedDisk leaves(SimulatedDisk disk, RandomStream random) {
        return switch (this) {
            case LOSES_ALL -> disk.afterPowerLoss(0, random.newRandom());
            case KEEPS_ALL -> disk.afterKill();
            case ADVERSARIAL -> disk.afterPowerLoss(random.newRandom());
        };
    }
}
