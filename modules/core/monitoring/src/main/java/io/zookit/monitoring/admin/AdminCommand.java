package io.zookit.monitoring.admin;

import io.zookit.spi.metrics.Command;
import io.zookit.spi.metrics.CommandAnswer;
import java.util.Set;
import java.util.function.Function;

/**
 * An admin server command.
 *
 * @param names the primary name and the aliases
 * @param needs the command's prerequisites
 * @param answers computes the response on the state thread; fields that may be large are {@link ChunkedResult}
 */
public record AdminCommand(Command names, Set<Need> needs, Function<CommandContext, CommandAnswer> answers) {
    private static final String NOT_SERVING = "This ZooKeeper instance is not currently serving requests";

    /** A prerequisite of a command. */
    enum Need {
        /** The server must be serving clients, at least in read-only mode. */
        SERVICE,
        /** Process and host information, which is slow to collect. */
        MACHINE,
        /** The sizes of the data directories, in addition to {@link #MACHINE}. */
        SIZES,
        /** The configuration and the system properties. Masking their secrets is slow. */
        SETTINGS,
        /** The statistics of each observer. */
        OBSERVERS,
        /** A reset of the observer statistics. */
        OBSERVERS_RESET
    }

    /** Returns the response of a server that is not serving clients. */
    public static CommandAnswer notServing() {
        return CommandAnswer.failed(NOT_SERVING);
    }

    /** Returns whether the command needs process and host information. */
    public boolean needsRuntimeFacts() {
        return needs.contains(Need.MACHINE);
    }

    public boolean needsSizes() {
        return needs.contains(Need.SIZES);
    }

    /** Returns whether the command needs the configuration or the system properties. */
    public boolean needsSettings() {
        return needs.contains(Need.SETTINGS);
    }

    /** Returns whether the command needs the observer statistics. */
    public boolean needsObservers() {
        return needs.contains(Need.OBSERVERS) || resetsObservers();
    }

    /** Returns whether the command resets the observer statistics. */
    public boolean resetsObservers() {
        return needs.contains(Need.OBSERVERS_RESET);
    }

    /** Runs the command. Call on the state thread, which must also fetch any chunked fields of the response. */
    public CommandAnswer answer(CommandContext context) {
        boolean serves = context.facts().serves() || context.facts().readsOnly();
        return serves || !needs.contains(Need.SERVICE) ? answers.apply(context) : notServing();
    }
}
