package io.zookit.pipeline.member.peer;

import io.zookit.memberstatus.EnsembleConfig;
import io.zookit.operation.DataLimit;
import io.zookit.operation.DataLimit.Budget;
import io.zookit.pipeline.member.state.MemberAttributes;
import io.zookit.pipeline.member.state.MemberContext;
import io.zookit.pipeline.memory.HeapSettings;
import io.zookit.pipeline.memory.monitor.DataBudget;
import io.zookit.spi.consensus.MemberReport;
import io.zookit.tree.HeapLayout;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ensures that the data fits into the heap of every voter. Each server publishes its own memory limit for data, and
 * enforces the limits of all voters. The limit of a disconnected voter still applies, because that voter must be able
 * to load the data when it rejoins, unless {@code limits.ignoreDisconnectedVoters} is set. A limit is lowered by
 * the last known {@code PoolDemand} of its voter, whose clients may be waiting for it to return.
 *
 * <p>The exception is an <em>undersized</em> voter, whose limit the persistent znodes already exceeded when this server
 * learned of it. Refusing writes cannot protect that voter, so its limit is ignored while the other connected voters
 * form a quorum. It applies again once the data fits.
 *
 * <p>Not thread-safe; used while the pipeline is built, and then only by the state thread.
 */
public final class VoterBudgets implements DataBudget {
    private static final Logger LOG = LoggerFactory.getLogger(VoterBudgets.class);

    private static final String LIMIT = "data.limitBytes";
    private static final String RESERVE = "data.reserveBytes";
    private static final String WITHHELD = "data.withheldBytes";
    private static final String COMPRESSED = "heap.compressedReferences";
    private static final String REGION = "heap.regionBytes";

    /** Replaces a published limit that a reload has disabled. Members of 1.4.0 read it as a limit that is never reached. */
    private static final String NO_LIMIT = Long.toString(Long.MAX_VALUE);

    /** How long the demand of a voter that is down applies. Without an end, a runaway watcher could block writes long after it has gone. */
    private static final int DISCONNECTED_DEMAND_MILLIS = 600_000;

    private final MemberContext server;
    private final long serverId;
    private final MemberAttributes attributes;
    private final DataLimit limit;
    private final Supplier<@Nullable String> membership;
    private final StoredVoterLimits stored;
    private HeapSettings heap = HeapSettings.NONE;
    private long demandBytes;
    private SortedMap<Long, Budget> voters;

    private boolean isStored = true;

    /** The amount by which the demand of each voter lowers its limit. */
    private final Map<Long, Long> withheldBytes = new HashMap<>();

    /** When the demand of each disconnected voter ends. */
    private final Map<Long, Long> demandEndMillis = new HashMap<>();

    private long nextDemandEndMillis = Long.MAX_VALUE;

    /** The voters whose limit the data has exceeded ever since the limit was reported. */
    private final SortedSet<Long> undersized = new TreeSet<>();

    /** The voters whose limit has not been compared with the data of a serving member yet. */
    private final SortedSet<Long> unchecked = new TreeSet<>();

    /**
     * Enforces the limits of all voters as their reports arrive.
     *
     * @param membership supplies the text of {@code /zookeeper/config}, or {@code null} while it is unknown
     */
    public VoterBudgets(
            MemberContext server,
            long serverId,
            MemberAttributes attributes,
            DataLimit limit,
            Supplier<@Nullable String> membership,
            StoredVoterLimits stored) {
        this.stored = stored;
        this.membership = membership;
        this.server = server;
        this.serverId = serverId;
        this.attributes = attributes;
        this.limit = limit;
        voters = stored.limits();
        unchecked.addAll(voters.keySet());
        attributes.onReports(this::onReports);
    }

    /** Enforces and publishes this server's own limit. */
    @Override
    public void own(HeapSettings heap) {
        if (heap.dataBytes() == 0 && this.heap.dataBytes() != 0) {
            attributes.put(LIMIT, NO_LIMIT);
        }
        this.heap = heap;
        for (Budget own : heap.dataBudget(0)) {
            attributes.put(LIMIT, Long.toString(heap.dataBytes()));
            attributes.put(COMPRESSED, Boolean.toString(heap.compressedReferences()));
            attributes.put(REGION, Long.toString(heap.regionBytes()));
            attributes.put(RESERVE, Long.toString(own.reserveBytes()));
        }
        demand(demandBytes);
    }

    @Override
    public void demand(long bytes) {
        demandBytes = bytes;
        long withheld = heap.withheldBytes(bytes);
        if (withheld != 0) {
            attributes.put(WITHHELD, Long.toString(withheld));
        } else {
            attributes.remove(WITHHELD);
        }
        enforce();
    }

    /** Returns the limit that would be in effect with the given settings, if that is another voter's lower one. */
    public Optional<LowerDataLimit> lowerLimit(HeapSettings settings) {
        long ownBytes = settings.dataBytes() == 0 ? Long.MAX_VALUE : settings.dataBytes();
        return enforcedVoters(settings).stream()
                .filter(voter -> budgetOf(voter).bytes() < ownBytes)
                .min(Comparator.comparingLong(
                                (MemberReport voter) -> budgetOf(voter).bytes())
                        .thenComparing(MemberReport::connected))
                .map(voter -> new LowerDataLimit(voter.id(), budgetOf(voter).bytes(), voter.connected()));
    }

    /** Returns the ids of the undersized voters. */
    public Set<Long> undersized() {
        return undersized;
    }

    private void onReports(List<MemberReport> reports) {
        SortedMap<Long, Budget> before = voters;
        voters = parseBudgets(reports, before);
        // Record each member's demand. That of a disconnected member expires.
        for (MemberReport member : reports) {
            if (member.connected()) {
                demandEndMillis.remove(member.id());
            } else {
                demandEndMillis.putIfAbsent(member.id(), server.clock().monotonicMillis() + DISCONNECTED_DEMAND_MILLIS);
            }
            if (member.connected() || !member.attributes().isEmpty()) {
                String withheld = member.attributes().getOrDefault(WITHHELD, "");
                withheldBytes.put(member.id(), withheld.matches("[0-9]{1,18}") ? Long.parseLong(withheld) : 0);
            }
        }
        withheldBytes.keySet().retainAll(voters.keySet());
        demandEndMillis.keySet().retainAll(voters.keySet());
        expireDemands(server.clock().monotonicMillis());
        // A voter whose limit has changed is compared with the data again.
        undersized.removeIf(id -> !Objects.equals(before.get(id), voters.get(id)));
        unchecked.retainAll(voters.keySet());
        voters.forEach((id, budget) -> {
            if (!budget.equals(before.get(id))) {
                unchecked.add(id);
            }
        });
        updateUndersized();
        enforce();
        isStored = false;
    }

    private void expireDemands(long nowMillis) {
        nextDemandEndMillis = Long.MAX_VALUE;
        demandEndMillis.forEach((id, endMillis) -> {
            if (nowMillis >= endMillis) {
                withheldBytes.remove(id);
            } else {
                nextDemandEndMillis = Math.min(nextDemandEndMillis, endMillis);
            }
        });
    }

    public void run(long nowMillis) {
        if (nowMillis >= nextDemandEndMillis) {
            expireDemands(nowMillis);
            enforce();
        }
        if (!isStored && server.role().serves()) {
            isStored = true;
            stored.save(voters);
        }
        if ((!unchecked.isEmpty() || !undersized.isEmpty()) && updateUndersized()) {
            enforce();
        }
    }

    /** Updates the set of undersized voters, and returns whether it has changed. */
    private boolean updateUndersized() {
        if (!server.role().serves()) {
            // The data of a member without a leader may be outdated.
            return false;
        }
        boolean changed = undersized.removeIf(this::fits);
        for (long id : unchecked) {
            Budget budget = voters.get(id);
            if (budget != null && !fits(id)) {
                changed |= undersized.add(id);
                LOG.warn(
                        "The data exceeds the limit of server {} ({} bytes); ignoring that limit while the other voters"
                                + " form a quorum. Increase the heap or limits.dataBytes of that server",
                        id,
                        budget.bytes());
            }
        }
        unchecked.clear();
        return changed;
    }

    private boolean fits(long id) {
        Budget budget = voters.get(id);
        return budget == null || server.state().tree().persistentHeapBytes(budget.layout()) <= budget.bytes();
    }

    private void enforce() {
        List<Budget> all = new ArrayList<>();
        if (!isIgnored(serverId)) {
            all.addAll(heap.dataBudget(demandBytes));
        }
        for (MemberReport voter : enforcedVoters(heap)) {
            all.add(budgetOf(voter).minus(withheldBytes.getOrDefault(voter.id(), 0L)));
        }
        limit.budgets(all);
    }

    /** Returns the other voters whose limits apply. */
    private List<MemberReport> enforcedVoters(HeapSettings settings) {
        return attributes.reports().stream()
                .filter(member -> member.id() != serverId && voters.containsKey(member.id()) && !isIgnored(member.id()))
                .filter(member -> member.connected() || !settings.ignoresDisconnectedVoters())
                .toList();
    }

    private Budget budgetOf(MemberReport voter) {
        return Objects.requireNonNull(voters.get(voter.id()));
    }

    private boolean isIgnored(long id) {
        return undersized.contains(id) && othersFormQuorum();
    }

    private boolean othersFormQuorum() {
        Set<Long> others = attributes.reports().stream()
                .filter(member -> member.connected() && !undersized.contains(member.id()))
                .map(MemberReport::id)
                .collect(Collectors.toSet());
        return EnsembleConfig.parse(Objects.requireNonNullElse(membership.get(), ""))
                .filter(config -> config.faultTolerance(others).isPresent())
                .isPresent();
    }

    private static SortedMap<Long, Budget> parseBudgets(List<MemberReport> reports, Map<Long, Budget> known) {
        SortedMap<Long, Budget> all = new TreeMap<>();
        for (MemberReport member : reports) {
            Map<String, String> values = member.attributes();
            if (member.voter() && !member.connected() && values.isEmpty() && known.containsKey(member.id())) {
                // The leader has not heard from this voter since it started.
                all.put(member.id(), known.get(member.id()));
            } else if (member.voter() && !values.getOrDefault(LIMIT, NO_LIMIT).equals(NO_LIMIT)) {
                try {
                    HeapLayout layout = new HeapLayout(
                            Boolean.parseBoolean(values.get(COMPRESSED)),
                            Long.parseLong(values.getOrDefault(REGION, "0")));
                    long bytes = Long.parseLong(values.get(LIMIT));
                    String reserve = values.get(RESERVE);
                    all.put(
                            member.id(),
                            reserve == null
                                    ? new Budget(bytes, layout)
                                    : new Budget(bytes, layout, Long.parseLong(reserve)));
                } catch (NumberFormatException invalid) {
                    LOG.warn(
                            "Server {} reported an invalid data limit (limits.dataBytes); ignoring the value",
                            member.id());
                }
            }
        }
        return all;
    }
}
