package io.zookit.monitoring.words;

import java.util.stream.Stream;

/** The {@code dirs} command, which prints the disk usage of snapshots and the transaction log. */
final class DirsCommand implements FourLetterCommand {
    @Override
    public String name() {
        return "dirs";
    }

    @Override
    public boolean needsMachineFacts() {
        return true;
    }

    @Override
    public Stream<String> answer(ServerFacts facts, MachineFacts machine) {
        return Stream.of(
                "datadir_size: " + machine.snapshotBytes() + "\n", "logdir_size: " + machine.logBytes() + "\n");
    }
}
