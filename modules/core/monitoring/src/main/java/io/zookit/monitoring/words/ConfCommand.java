package io.zookit.monitoring.words;

import java.util.stream.Stream;

/** The {@code conf} command, which prints the effective configuration. */
final class ConfCommand implements FourLetterCommand {
    @Override
    public String name() {
        return "conf";
    }

    @Override
    public boolean needsMachineFacts() {
        return true;
    }

    @Override
    public Stream<String> answer(ServerFacts facts, MachineFacts machine) {
        String members = facts.membership();
        Stream<String> lines = TextFormats.lines(machine.configuration());
        return members == null ? lines : Stream.concat(lines, Stream.of("membership: \n", members));
    }
}
