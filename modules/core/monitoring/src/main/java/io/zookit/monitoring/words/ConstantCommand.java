package io.zookit.monitoring.words;

import java.util.stream.Stream;

/** A four-letter command with a constant response. */
record ConstantCommand(String name, String text) implements FourLetterCommand {
    /**
     * Returns a command that only reports that the given command is not on the whitelist. The message is identical to
     * ZooKeeper's, because tools compare the whole response.
     */
    static FourLetterCommand forbidden(FourLetterCommand command) {
        return new ConstantCommand(
                command.name(), command.name() + " is not executed because it is not in the whitelist.\n");
    }

    @Override
    public boolean needsLeader() {
        return false;
    }

    @Override
    public Stream<String> answer(ServerFacts facts, MachineFacts machine) {
        return Stream.of(text);
    }
}
