package io.zookit.pipeline.operator;

import io.zookit.operation.UserNames;
import io.zookit.pipeline.session.SessionRoute;
import io.zookit.pipeline.stage.reply.RequestObserver;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.spi.metrics.CommandAnswer;
import io.zookit.wire.MemberQuery;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Reports load, slow requests and sessions. The module {@code diagnostics} provides it. Called on the state thread. */
public interface Diagnostics extends RequestObserver {
    /** Refuses every request. */
    Diagnostics OMITTED = new Diagnostics() {};

    /** The service that creates the diagnostics of a server. */
    interface Provider {
        Diagnostics create(ServerContext server, UserNames users, long serverId);
    }

    /** Returns the response to the admin command {@code top}, with the mask applied to its paths, and with or without the names of users. */
    default CommandAnswer top(Map<String, String> parameters, UnaryOperator<String> pathMask, boolean showsUsers) {
        return CommandAnswer.failed("The server cannot respond, because " + MemberQuery.omitted("diagnostics"));
    }

    /** Executes a query about load or sessions, and returns the fields of its result. */
    default Map<String, ?> execute(MemberQuery query, SessionRoute sessions) {
        return MemberQueries.failure(MemberQuery.omitted("diagnostics"));
    }
}
