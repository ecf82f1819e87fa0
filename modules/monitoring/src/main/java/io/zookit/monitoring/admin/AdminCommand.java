package io.zookit.monitoring.admin;

import io.zookit.spi.metrics.Command;
import io.zookit.spi.metrics.CommandAnswer;
import java.util.Set;
import java.util.function.Function;

/**
 * One command.
 *
 * @param names how it is called
 * @param needs what must be there for it
 * @param answers answers it, by the owner of the state; parts that may be long are {@link Pieces}
 */
public record AdminCommand(Command names, Set<Need> needs, Function<Asked, CommandAnswer> answers) {
    private static final String NOT_SERVING = "This ZooKeeper instance is not currently serving requests";

    /** What a command needs. */
    enum Need {
        /** Clients that are served, if only to read. */
        SERVICE,
        /** The facts of the machine, which take time to collect. */
        MACHINE,
        /** The configuration and the properties of the process. It takes time to find the secrets among them. */
        SETTINGS,
        /** What is counted for each observer. */
        OBSERVERS,
        /** That it is counted anew. */
        OBSERVERS_RESET
    }

    /** The answer of a server that does not serve, or not yet. */
    public static CommandAnswer notServing() {
        return CommandAnswer.failed(NOT_SERVING);
    }

    /** Whether its answer needs the facts of the machine. */
    public boolean asksMachine() {
        return needs.contains(Need.MACHINE);
    }

    /** Whether its answer needs the configuration or the properties of the process. */
    public boolean asksSettings() {
        return needs.contains(Need.SETTINGS);
    }

    /** Whether its answer needs the observers. */
    public boolean asksObservers() {
        return needs.contains(Need.OBSERVERS) || resetsObservers();
    }

    /** Whether what is counted for each observer begins anew. */
    public boolean resetsObservers() {
        return needs.contains(Need.OBSERVERS_RESET);
    }

    /** Answers it. The owner of the state, who also takes the pieces. */
    public CommandAnswer answer(Asked asked) {
        boolean serves = asked.facts().serves() || asked.facts().readsOnly();
        return serves || !needs.contains(Need.SERVICE) ? answers.apply(asked) : notServing();
    }
}
