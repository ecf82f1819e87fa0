package io.zookit.simulator;

import io.zookit.replication.MissingData;

/**
 * Simulates the operator's confirmation that a server may start without data. The confirmation covers only the initial
 * start of the ensemble. It is not repeated for a server that later loses its data.
 */
final class EmptyStartDeclaration implements MissingData {
    private final World world;
    private final SimulatedServer server;
    private boolean expected = true;

    EmptyStartDeclaration(World world, SimulatedServer server) {
        this.world = world;
        this.server = server;
    }

    @Override
    public boolean isExpected() {
        return expected;
    }

    @Override
    public void isOver() {
        expected = false;
    }

    @Override
    public void isElsewhere(String reason) {
        world.trace(server.id(), "keeps its history", 0, 0);
        world.checkers.dispatch(checker -> checker.keepsHistory(server, reason));
    }
}
