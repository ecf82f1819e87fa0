package io.zookit.pipeline.operator;

import io.zookit.integrity.DataRepair;
import io.zookit.integrity.DataState;
import io.zookit.integrity.StorageFacts;
import io.zookit.memberstatus.Alarm;
import io.zookit.memberstatus.EnsembleConfig;
import io.zookit.memberstatus.MemberState;
import io.zookit.memberstatus.MemberStatus;
import io.zookit.memberstatus.MemberStatus.Checks;
import io.zookit.memberstatus.MemberStatus.Conditions;
import io.zookit.memberstatus.MemberStatus.Console;
import io.zookit.memberstatus.MemberStatus.Data;
import io.zookit.memberstatus.MemberStatus.Details;
import io.zookit.memberstatus.MemberStatus.Drain;
import io.zookit.memberstatus.MemberStatus.Integrity;
import io.zookit.memberstatus.MemberStatus.Release;
import io.zookit.memberstatus.MemberStatus.Revocations;
import io.zookit.memberstatus.MemberStatus.Role;
import io.zookit.memberstatus.MemberStatus.Service;
import io.zookit.memberstatus.MemberStatus.Setting;
import io.zookit.memberstatus.MemberStatus.Software;
import io.zookit.memberstatus.MemberStatus.Waiting;
import io.zookit.model.Permissions;
import io.zookit.model.ZnodePath;
import io.zookit.model.Zxid;
import io.zookit.operation.AccessControl;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.member.peer.DigestReports;
import io.zookit.pipeline.member.peer.StatusAttributes;
import io.zookit.pipeline.memory.monitor.HeapMonitor;
import io.zookit.pipeline.setup.PipelineOptions;
import io.zookit.pipeline.stage.log.DiskSpaceMonitor;
import io.zookit.spi.StatusFact;
import io.zookit.spi.consensus.EnsembleConsensus;
import io.zookit.spi.consensus.EnsembleFacts;
import io.zookit.spi.consensus.MemberReport;
import io.zookit.tree.Znode;
import io.zookit.wire.Endpoint;
import io.zookit.wire.MembershipRules;
import io.zookit.wire.StoredValue;
import io.zookit.wire.Wait;
import io.zookit.wire.WaitReason;
import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds the status that this server reports about itself. The status indicates whether the tree digest matches the
 * leader's. It omits the digest itself, because changes in the digest would reveal checksums of protected znodes. Used
 * on the state thread.
 */
public record MemberStatusReport(
        PipelineOptions options,
        DataRepair repair,
        DiskSpaceMonitor diskSpace,
        HeapMonitor heap,
        AccessControl access,
        boolean acceptsRelays) {

    /** See {@link PipelineFacts#memberStatus}. */
    MemberStatus of(PipelineFacts facts, boolean trusted) {
        EnsembleMemberFacts member = facts.ensemble();
        StorageFacts storage = StorageFacts.of(repair, facts.lastZxid());
        Map<String, List<Double>> metrics = options.runtime().plugins();
        Optional<EnsembleConfig> config =
                Optional.ofNullable(member).map(EnsembleMemberFacts::membership).flatMap(EnsembleConfig::parse);
        Optional<Wait> wait = member == null ? Optional.empty() : facts.currentWait();
        Optional<EnsembleConfig> previous = wait.filter(it -> it.reason() == WaitReason.NO_PREVIOUS_QUORUM)
                .map(it -> repair.storage().values().get(StoredValue.MEMBERSHIP.key()))
                .flatMap(stored -> EnsembleConfig.parse(new String(stored, StandardCharsets.UTF_8)));
        MemberStatus status = new MemberStatus(
                member == null ? null : options.runtime().serverId(),
                facts.serves() ? MemberState.SERVING : MemberState.LEADERLESS,
                facts.serves() || facts.readsOnly() ? Role.of(facts.mode()) : null,
                member != null && facts.serves()
                        ? Long.valueOf(Zxid.epoch(facts.role().epochZxid()))
                        : null,
                software(facts, member),
                service(facts, member),
                data(facts, storage, member),
                wait.map(it -> new Waiting(it.reason().code(), it.diagnosis(), it.joinFailure(), config, previous))
                        .orElse(null),
                conditions(facts, storage, metrics, member),
                config,
                details(facts, metrics, member, previous),
                Checks.NONE);
        return trusted || isOpenToAnyone(facts) ? status : status.withoutDetails();
    }

    private Software software(PipelineFacts facts, @Nullable EnsembleMemberFacts member) {
        String reconfigEnabled = member == null ? null : member.sharedSettings().ownValue("reconfigEnabled");
        return new Software(
                Release.CURRENT,
                facts.version().replaceFirst(",.*", ""),
                options.runtime().commit(),
                options.runtime().storage(),
                Long.toHexString(facts.startup().instance()),
                acceptsRelays,
                reconfigEnabled == null ? Setting.UNREPORTED : Setting.of(Boolean.parseBoolean(reconfigEnabled)),
                member != null && options.runtime().createsDatabase(),
                member == null
                        ? Setting.UNREPORTED
                        : Setting.of(member.sessions().isShadow()));
    }

    private static Service service(PipelineFacts facts, @Nullable EnsembleMemberFacts member) {
        long clients = facts.server().connections().stream()
                .filter(MemberStatusReport::isClient)
                .count();
        return member == null
                ? new Service(clients, facts.logHangsMillis(), Drain.UNSUPPORTED, null, null)
                : new Service(
                        clients,
                        facts.logHangsMillis(),
                        Drain.of(facts.isDraining()),
                        member.controller().lastTransfer(),
                        Optional.ofNullable(member.secret())
                                .map(secret -> secret.status())
                                .orElse(null));
    }

    private Data data(PipelineFacts facts, StorageFacts storage, @Nullable EnsembleMemberFacts member) {
        DataState state = facts.dataState();
        return new Data(
                facts.lastZxid(),
                storage.loggedZxid(),
                state.awaitsRepair() ? boxed(repair.readableZxid()) : null,
                (long) facts.nodeCount(),
                storage.fork(),
                member == null && storage.fork() != null
                        ? boxed(options.runtime().formerServerId())
                        : null,
                member == null ? null : member.digestStatus().get(),
                member != null && repair.isUnconfirmed(),
                Integrity.valueOf(state.name()),
                state.awaitsRepair() ? repair.obstacle().detail() : null);
    }

    private Conditions conditions(
            PipelineFacts facts,
            StorageFacts storage,
            Map<String, List<Double>> metrics,
            @Nullable EnsembleMemberFacts member) {
        List<MemberReport> reports =
                member == null ? List.of() : member.attributes().reports();
        Map<Alarm, Boolean> alarms = new EnumMap<>(Map.of(
                Alarm.CERTIFICATE_PROBLEM, isPositive(metrics, "certificate_problems"),
                Alarm.QUORUM_CERTIFICATE_REJECTED, isPositive(metrics, "quorum_certificate_rejected"),
                Alarm.PURGE_FAILING, facts.snapshots().isPurgeFailing(),
                Alarm.SAVE_FAILING, storage.isSaveFailing(),
                Alarm.LINES_NOT_APPLIED,
                        reports.stream()
                                .anyMatch(own -> own.id() == options.runtime().serverId()
                                        && own.attributes().containsKey(MembershipRules.UNAPPLIED_ATTRIBUTE))));
        alarms.values().removeIf(raised -> !raised);
        Optional<EnsembleFacts> ensemble = facts.parts().consensus() instanceof EnsembleConsensus consensus
                ? consensus.recentFacts()
                : Optional.empty();
        return new Conditions(
                alarms.keySet(),
                List.of(),
                member == null ? Set.of() : Set.copyOf(member.voters().undersized()),
                member == null ? Set.of() : DigestReports.majorityAgainstLeader(reports),
                revocations(StatusFact.Port.CLIENT),
                revocations(StatusFact.Port.QUORUM),
                ensemble.map(it -> Setting.of(it.verifiesMembers())).orElse(Setting.UNREPORTED),
                ensemble.map(EnsembleFacts::outsiders).orElse(Map.of()));
    }

    private Details details(
            PipelineFacts facts,
            Map<String, List<Double>> metrics,
            @Nullable EnsembleMemberFacts member,
            Optional<EnsembleConfig> previous) {
        List<MemberReport> reports =
                member == null ? List.of() : member.attributes().reports();
        long disk = diskSpace.bytesBeforeFloor();
        long heapLimit = heap.dataLimitBytes();
        return new Details(
                heapLimit == 0 ? null : heap.ownHeadroomBytes(),
                heapLimit == 0 ? null : heapLimit,
                disk == Long.MAX_VALUE || facts.dataState().awaitsRepair() ? null : disk,
                repair.lease() == null ? null : repair.storage().location(),
                boxed(facts.snapshots().historySeconds()),
                minDaysAsSeconds(metrics, "certificate_days_left"),
                minDaysAsSeconds(metrics, "quorum_certificate_days_left"),
                minDaysAsSeconds(metrics, "certificate_renewal_days_left"),
                options.runtime().activePlugins(),
                joined(options.runtime().pluginWarnings().stream()
                        .map(text -> text.replaceFirst("\\.$", ""))
                        .toList()),
                joined(options.runtime().readinessFailures()),
                pluginFacts(StatusFact.Console.class)
                        .map(it -> new Console(new Endpoint(options.runtime().adminHost(), it.port()), it.secure()))
                        .findFirst()
                        .orElse(null),
                member == null ? null : member.sharedSettings().differences(),
                reports.stream()
                        .filter(it ->
                                member != null && member.role().serves() && StatusAttributes.leads(it, member.role()))
                        .map(MemberReport::id)
                        .findFirst()
                        .orElse(null),
                member == null ? Map.of() : StatusAttributes.peers(reports, member.role()),
                member == null ? List.of() : member.elections().recent(),
                previous);
    }

    private <T extends StatusFact> Stream<T> pluginFacts(Class<T> type) {
        return options.runtime().statusFacts().stream().filter(type::isInstance).map(type::cast);
    }

    private @Nullable Revocations revocations(StatusFact.Port port) {
        return pluginFacts(StatusFact.Revocations.class)
                .filter(it -> it.port() == port)
                .map(it -> new Revocations(it.count(), Long.toHexString(it.fingerprint())))
                .findFirst()
                .orElse(null);
    }

    private static @Nullable Long boxed(OptionalLong value) {
        return value.isPresent() ? value.getAsLong() : null;
    }

    private static @Nullable String joined(List<String> clauses) {
        return clauses.isEmpty() ? null : String.join("; ", clauses);
    }

    /** Converts the lowest value of a metric in days. Returns {@code null} if no plugin has measured it. */
    private static @Nullable Long minDaysAsSeconds(Map<String, List<Double>> pluginMetrics, String metric) {
        return pluginMetrics.getOrDefault(metric, List.of()).stream()
                .min(Double::compare)
                .map(days -> Math.round(days * TimeUnit.DAYS.toSeconds(1)))
                .orElse(null);
    }

    private static boolean isPositive(Map<String, List<Double>> pluginMetrics, String metric) {
        return pluginMetrics.getOrDefault(metric, List.of()).stream().anyMatch(value -> value > 0);
    }

    private static boolean isClient(ClientConnection connection) {
        return connection.session() != null && !connection.isAbandoned() && !connection.isAdministrative();
    }

    /** Returns whether a client without credentials could open a session and read the membership. */
    private boolean isOpenToAnyone(PipelineFacts facts) {
        Znode config = facts.state().tree().find(ZnodePath.CONFIG);

        return options.limits().credentials().schemes().isEmpty()
                && (config == null || access.allows(ZnodePath.CONFIG, config.acl(), Permissions.READ, List.of()));
    }
}
