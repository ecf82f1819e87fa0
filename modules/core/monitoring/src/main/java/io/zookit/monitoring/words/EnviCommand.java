package io.zookit.monitoring.words;

import java.util.stream.Stream;

/** The {@code envi} command, which describes the host and the Java runtime. */
final class EnviCommand implements FourLetterCommand {
    @Override
    public String name() {
        return "envi";
    }

    @Override
    public boolean needsMachineFacts() {
        return true;
    }

    @Override
    public boolean needsLeader() {
        return false;
    }

    @Override
    public Stream<String> answer(ServerFacts facts, MachineFacts machine) {
        Stream<String> version = Stream.of("Environment:\n", "zookeeper.version=" + facts.version() + "\n");
        return Stream.concat(version, TextFormats.lines(machine.environment()));
    }
}
