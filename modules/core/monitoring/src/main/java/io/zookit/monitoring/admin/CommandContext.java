package io.zookit.monitoring.admin;

import io.zookit.model.Id;
import io.zookit.monitoring.fourletter.RuntimeFacts;
import io.zookit.monitoring.fourletter.ServerFacts;
import io.zookit.spi.consensus.ObserverFacts;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * The context of an admin command: the inputs from which its response is computed.
 *
 * @param facts a snapshot of the server's state, taken on the state thread
 * @param runtime process and host information; {@link RuntimeFacts#NOT_COLLECTED} unless the command needs it
 * @param process process information that requires no file access
 * @param observers the observer statistics; empty unless the command needs them
 * @param parameters the request parameters by name
 * @param identities those of the caller; empty for an anonymous one
 * @param pathMask hides the names that the caller may not list; every path in a response must pass through it
 */
public record CommandContext(
        ServerFacts facts,
        RuntimeFacts runtime,
        ProcessFacts process,
        List<ObserverFacts> observers,
        Map<String, String> parameters,
        List<Id> identities,
        UnaryOperator<String> pathMask) {}
