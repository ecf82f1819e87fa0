package io.zookit.simulator;

import io.zookit.simulator.world.RandomStream;

/** Makes most servers store their snapshots as blocks in a range of seeds. */
final class BlockScenario {
    static final long FIRST_SEED = 500_000_000;
    static final long SEEDS = 100_000_000;

    private static final int SERVERS_PERCENT = 70;
    private static final int REPAIR_SERVERS_PERCENT = 25;

    private BlockScenario() {}

    static boolean storesBlocks(SimulationOptions options, long serverId) {
        long seed = options.seed();
        if (RepairScenario.isPartOf(options)) {
            return new RandomStream(seed).named("blocks " + serverId).percent(REPAIR_SERVERS_PERCENT);
        }
        return seed >= FIRST_SEED
                && seed < FIRST_SEED + SEEDS
                && new RandomStream(seed).named("blocks " + serverId).percent(SERVERS_PERCENT);
    }

    /** Traces a block transfer, and checks that no Apache member receives one (invariant I31). */
    static void sendsSnapshot(World world, SimulatedServer sender, long peer, byte[] transfer) {
        // ZooKeeper's transfer starts with a count, and a block transfer with a negative number.
        if (transfer[0] >= 0) {
            return;
        }
        if (world.deployment.isApache(peer)) {
            throw sender.breaks("I31", "sends blocks to a peer that has negotiated no extension");
        }
        world.trace(
                sender.id(), "sends blocks to " + (storesBlocks(world.options, peer) ? "blocks" : "records"), peer, 0);
    }
}
