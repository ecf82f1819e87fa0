package io.zookit.monitoring.words;

import io.zookit.status.MemberStatus;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The registry of four-letter commands, with the whitelist applied. Thread-safe. */
public final class FourLetterCommands {
    private static final String EVERY_WORD = "*";
    /**
     * Apache ZooKeeper allows this command regardless of the whitelist, because {@code zkServer.sh status} and health
     * checks use it.
     */
    private static final String ALWAYS_ALLOWED = "srvr";

    private final Map<Integer, FourLetterCommand> byCode = new HashMap<>();
    private final TraceMask traces = new TraceMask();

    /**
     * Registers the commands.
     *
     * @param allowed the entries of {@code 4lw.commands.whitelist}; {@code *} allows all commands, and {@code srvr} is
     *     always allowed
     */
    public FourLetterCommands(Set<String> allowed) {
        boolean all = allowed.contains(EVERY_WORD);
        for (FourLetterCommand command : answered()) {
            String name = command.name();
            boolean answers = all || name.equals(ALWAYS_ALLOWED) || allowed.contains(name);
            byCode.put(code(name), answers ? command : ConstantCommand.forbidden(command));
        }
        byCode.put(code(MemberStatus.COMMAND), new MembCommand(all || allowed.contains(MemberStatus.COMMAND)));
    }

    private List<FourLetterCommand> answered() {
        return List.of(
                new ConfCommand(),
                new ConsCommand(),
                new CrstCommand(),
                new DirsCommand(),
                new DumpCommand(),
                new EnviCommand(),
                traces.gtmk(),
                new HashCommand(),
                new IsroCommand(),
                new MntrCommand(),
                new ConstantCommand("ruok", "imok"),
                new SrstCommand(),
                new SrvrCommand(),
                new StatCommand(),
                traces.stmk(),
                new WchcCommand(),
                new WchpCommand(),
                new WchsCommand());
    }

    /** Returns the mask used by {@code gtmk} and {@code stmk}. Only the state thread may access it. */
    public TraceMask traces() {
        return traces;
    }

    private static int code(String name) {
        return ByteBuffer.wrap(name.getBytes(StandardCharsets.US_ASCII)).getInt();
    }

    /** Returns whether the first four bytes of a connection are a four-letter command rather than a frame length. */
    public boolean isWord(int code) {
        return byCode.containsKey(code);
    }

    /**
     * Returns the command for a code. If that command is not on the whitelist, returns a substitute that responds with
     * a "not in the whitelist" message.
     *
     * @param code a code for which {@link #isWord} returns true
     */
    public FourLetterCommand word(int code) {
        FourLetterCommand command = byCode.get(code);
        if (command == null) {
            throw new IllegalArgumentException("no four-letter command has the code " + code);
        }
        return command;
    }
}
