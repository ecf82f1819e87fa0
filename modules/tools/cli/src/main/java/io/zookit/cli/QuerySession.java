package io.zookit.cli;

import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.model.ErrorCode;
import io.zookit.status.EnsembleStatus;
import io.zookit.status.MemberState;
import io.zookit.status.MemberStatus.Field;
import io.zookit.status.query.ControlChannel;
import io.zookit.wire.Endpoint;
import io.zookit.wire.JuteReader;
import java.util.List;
import java.util.Objects;

/** An administrative session that carries queries. Its requests throw a {@link ToolException} if they fail. */
final class QuerySession implements ControlChannel, AutoCloseable {
    private final Client client;

    QuerySession(Client client) {
        this.client = client;
    }

    /** Opens a session with one of the given servers that runs Zookit. */
    static QuerySession open(EnsembleAccess ensemble) throws InterruptedException {
        List<Endpoint> given = ensemble.servers();
        for (Endpoint server : given) {
            if (ensemble.srvr(server).contains("zookit")) {
                return new QuerySession(ensemble.connect(List.of(server)));
            }
        }
        EnsembleStatus status = ensemble.status();
        List<Endpoint> discovered = status.members().stream()
                .filter(member -> member.state() == MemberState.SERVING
                        && String.valueOf(member.report().text(Field.VERSION)).contains("zookit"))
                .map(EnsembleStatus.Member::address)
                .filter(Objects::nonNull)
                .toList();
        if (discovered.isEmpty()) {
            throw new ToolException("No Zookit member serves clients. " + EnsembleCommand.describe(status));
        }
        return new QuerySession(ensemble.connect(discovered));
    }

    @Override
    public JuteReader send(int action, long argument, byte[] payload) {
        try {
            return JuteReader.of(Client.await(client.control(action, argument, payload)));
        } catch (ClientException failure) {
            throw new ToolException(
                    failure.code() == ErrorCode.UNIMPLEMENTED
                            ? "The server runs an earlier build, which does not support this command."
                            : EnsembleAccess.explain(failure.code()).orElse(String.valueOf(failure.getMessage())));
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
