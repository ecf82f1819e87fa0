package io.zookit.health;

import io.zookit.memberstatus.EnsembleStatusSource;
import io.zookit.memberstatus.MemberStatus;
import io.zookit.memberstatus.SocketNetwork;
import io.zookit.wire.Endpoint;
import io.zookit.wire.MemberQuery;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;

/** Lets a server collect the status of its ensemble. Without the module {@code planner}, the status has no plans. */
public final class EnsembleStatusProvider implements EnsembleStatusSource.Provider {
    private static final int PROBE_MILLIS = 2_000;

    /** Called by the service loader. */
    public EnsembleStatusProvider() {}

    @Override
    public EnsembleStatusSource create(
            BiFunction<Long, MemberQuery, CompletableFuture<byte[]>> queries, ThreadFactory threads) {
        Optional<PlanSource> planner = ServiceLoader.load(
                        PlanSource.class, getClass().getClassLoader())
                .findFirst();
        StatusCollector collector = new StatusCollector(
                new SocketNetwork(null, PROBE_MILLIS), new RelayedLookup(queries), threads, System::currentTimeMillis);
        return (self, own) -> {
            EnsembleStatus status = collector.collect(self, own);
            return status.fields(planner.map(source -> source.plans(status)).orElse(List.of()));
        };
    }

    /** The server has neither a TLS client nor credentials, so it queries a member that requires them through the leader. */
    private record RelayedLookup(BiFunction<Long, MemberQuery, CompletableFuture<byte[]>> queries)
            implements MembershipLookup {
        @Override
        public Optional<Identity> identify(Endpoint server) {
            return Optional.empty();
        }

        @Override
        public Optional<MemberStatus> relayed(long serverId) {
            return queries.apply(serverId, StatusQuery.COMPLETE)
                    .thenApply(json -> StatusQuery.status(Fields.parse(json)))
                    .completeOnTimeout(Optional.empty(), PROBE_MILLIS, TimeUnit.MILLISECONDS)
                    .join();
        }
    }
}
