package io.zookit.monitoring.fourletter;

import io.zookit.memberstatus.MemberStatus;
import io.zookit.model.Id;
import io.zookit.monitoring.admin.ResponseFields;
import io.zookit.spi.metrics.CommandAnswer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A server that reports constant values, unless a test changes them. */
public final class FixedFacts implements ServerFacts {
    public List<ConnectionFacts> connections = List.of();
    public Map<String, Number> metrics = Map.of();
    public List<SessionWatches> bySession = List.of();
    public List<PathWatches> byPath = List.of();
    public String resets = "";
    public String mode = "standalone";
    public boolean serves = true;
    public boolean readsOnly;
    public long logHangsMillis;

    public @Nullable String membership;

    public @Nullable ProposalSizes proposalSizes;

    public @Nullable Map<Long, List<Long>> localSessions;

    public FixedFacts() {}

    @Override
    public boolean isDraining() {
        return false;
    }

    @Override
    public MemberStatus memberStatus(boolean trusted) {
        return MemberStatus.parse("state=serving\n" + (trusted ? "config.server.1=zk1:2888:3888" : ""))
                .orElseThrow();
    }

    @Override
    public String version() {
        return "3.9.5-test";
    }

    @Override
    public boolean serves() {
        return serves && !readsOnly;
    }

    @Override
    public long logHangsMillis() {
        return logHangsMillis;
    }

    @Override
    public boolean readsOnly() {
        return readsOnly;
    }

    @Override
    public @Nullable String peerState() {
        return membership == null || readsOnly ? null : "leading - broadcast";
    }

    @Override
    public @Nullable String membership() {
        return membership;
    }

    @Override
    public @Nullable ProposalSizes proposalSizes() {
        return proposalSizes;
    }

    @Override
    public String mode() {
        return mode;
    }

    @Override
    public long lastZxid() {
        return 0x100000003L;
    }

    @Override
    public Latency latency() {
        return new Latency(0, 0.12345678, 7);
    }

    @Override
    public long received() {
        return 10;
    }

    @Override
    public long sent() {
        return 9;
    }

    @Override
    public int connectionCount() {
        return 2;
    }

    @Override
    public int outstanding() {
        return 1;
    }

    @Override
    public int nodeCount() {
        return 5;
    }

    @Override
    public Map<String, Number> metrics(RuntimeFacts runtime) {
        return metrics;
    }

    @Override
    public Stream<ConnectionFacts> connections() {
        return connections.stream();
    }

    @Override
    public @Nullable Map<Long, List<Long>> localSessionsByExpiry() {
        return localSessions;
    }

    @Override
    public @Nullable Map<Long, List<Long>> sessionsByExpiry() {
        return mode.equals("follower") ? null : Map.of(1_700_000_000_000L, List.of(1L, 2L));
    }

    @Override
    public SortedMap<Long, Integer> sessionTimeouts() {
        return new TreeMap<>(Map.of(1L, 4_000, 0x10aL, 30_000));
    }

    @Override
    public Map<Long, List<ConnectionFacts>> connectionsByExpiry() {
        return Map.of(1_700_000_000_000L, connections);
    }

    @Override
    public Set<Long> ephemeralOwners() {
        return Set.of(1L);
    }

    @Override
    public List<String> ephemerals(long sessionId) {
        return List.of("/e");
    }

    @Override
    public WatchTotals watchTotals() {
        return new WatchTotals(3, 2, 4);
    }

    @Override
    public Stream<SessionWatches> watchesBySession() {
        return bySession.stream();
    }

    @Override
    public Stream<PathWatches> watchesByPath() {
        return byPath.stream();
    }

    @Override
    public List<DigestAt> digests() {
        return List.of(new DigestAt(0x80, 2_251_559_850L), new DigestAt(0x100, -1));
    }

    @Override
    public SnapshotAt lastSnapshot() {
        return new SnapshotAt(0x100000001L, 1_700_000_000_000L);
    }

    @Override
    public void resetServer() {
        resets += " server";
    }

    @Override
    public void resetConnections() {
        resets += " connections";
    }

    @Override
    public long nowNanos() {
        return 0;
    }

    @Override
    public CommandAnswer top(Map<String, String> parameters, List<Id> identities) {
        return new ResponseFields().answer();
    }

    @Override
    public UnaryOperator<String> pathMask(List<Id> identities) {
        return path -> path.replaceAll("^/private/.*", "/private/...");
    }
}
