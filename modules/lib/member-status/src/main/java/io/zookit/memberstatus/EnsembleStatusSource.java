package io.zookit.memberstatus;

import io.zookit.wire.Endpoint;
import io.zookit.wire.MemberQuery;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Computes the result of the admin command {@code ensemble_status} inside a server. Not thread-safe. */
public interface EnsembleStatusSource {
    /** The service that the optional module {@code health} provides. */
    interface Provider {
        /**
         * Creates a source.
         *
         * @param queries submits a query for the member with a server id, and returns its JSON result
         */
        EnsembleStatusSource create(
                BiFunction<Long, MemberQuery, CompletableFuture<byte[]>> queries, ThreadFactory threads);
    }

    /** Probes the other members of the server with a client address and a status. Returns the fields of a JSON object. */
    Map<String, @Nullable Object> collect(Endpoint self, Supplier<MemberStatus> own) throws InterruptedException;
}
