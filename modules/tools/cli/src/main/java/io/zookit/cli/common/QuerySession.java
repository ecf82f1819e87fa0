package io.zookit.cli.common;

import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.health.ControlChannel;
import io.zookit.health.EnsembleStatus;
import io.zookit.health.JobQueries;
import io.zookit.model.ErrorCode;
import io.zookit.wire.ControlRequest;
import io.zookit.wire.Endpoint;
import io.zookit.wire.JuteReader;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** An administrative session that carries queries. Its requests throw a {@link ToolException} if they fail. */
public final class QuerySession implements ControlChannel, AutoCloseable {
    private final Client client;

    QuerySession(Client client) {
        this.client = client;
    }

    /** Opens a session with a member that supports queries. Prefers the given addresses. */
    public static QuerySession open(EnsembleAccess ensemble) throws InterruptedException {
        Optional<QuerySession> given = openFirst(ensemble, ensemble.servers());
        if (given.isPresent()) {
            return given.get();
        }
        EnsembleStatus status = ensemble.status();
        List<Endpoint> discovered = status.members().stream()
                .map(EnsembleStatus.Member::address)
                .filter(address -> address != null && !ensemble.servers().contains(address))
                .toList();
        return openFirst(ensemble, discovered)
                .orElseThrow(() -> new ToolException(
                        "Found no serving member that supports this command. " + EnsembleCommand.describe(status)));
    }

    static Optional<QuerySession> openFirst(EnsembleAccess ensemble, List<Endpoint> servers)
            throws InterruptedException {
        for (Endpoint server : servers) {
            if (!ensemble.runsZookit(server)) {
                continue;
            }
            Client client = ensemble.connect(List.of(server));
            try {
                // A request for an unknown result has no effect.
                Client.await(client.control(ControlRequest.QUERY_RESULT, 0, new byte[0]));
                return Optional.of(new QuerySession(client));
            } catch (ClientException failure) {
                if (failure.code() == ErrorCode.NO_AUTH) {
                    // The first query reports this, and is audited.
                    return Optional.of(new QuerySession(client));
                }
                client.close();
                if (failure.code() != ErrorCode.UNIMPLEMENTED) {
                    throw new ToolException(explain(ensemble, server, failure));
                }
            }
        }
        return Optional.empty();
    }

    private static String explain(EnsembleAccess ensemble, Endpoint server, ClientException failure)
            throws InterruptedException {
        Optional<String> known = EnsembleAccess.explain(failure);
        return known.isPresent()
                ? known.get()
                : "Cannot open a session with " + server + ", which takes a write. "
                        + EnsembleCommand.describe(ensemble.status());
    }

    @Override
    public JuteReader send(int action, long argument, byte[] payload) {
        return send(action, argument, payload, EnsembleAccess::explain);
    }

    private JuteReader send(
            int action, long argument, byte[] payload, Function<ClientException, Optional<String>> reasons) {
        try {
            return JuteReader.of(Client.await(client.control(action, argument, payload)));
        } catch (ClientException failure) {
            throw new ToolException(reasons.apply(failure).orElse(Console.reason(failure) + "."));
        }
    }

    /** Returns the queries that read or delete stored data. */
    public JobQueries jobs() {
        return new JobQueries((action, argument, payload) -> send(
                action,
                argument,
                payload,
                failure -> failure.code() == ErrorCode.NO_AUTH
                        ? Optional.of(
                                "Permission denied: this command bypasses all ACLs. " + EnsembleAccess.SUPERUSER_ADVICE)
                        : EnsembleAccess.explain(failure)));
    }

    /** Returns the ids of all members, starting with the connected one, or only the id that the user has chosen. */
    public List<Long> members(@Nullable Long chosen) throws InterruptedException {
        List<Long> members = jobs().members();
        if (chosen != null && !members.contains(chosen)) {
            throw new ToolException("Server " + chosen + " is not a member.", ExitCodes.INVALID);
        }
        return chosen == null ? members : List.of(chosen);
    }

    @Override
    public void close() {
        client.close();
    }
}
