package io.zookit.operator;

import io.zookit.health.MemberState;
import io.zookit.health.MemberStatus;
import io.zookit.health.MemberStatus.Field;
import io.zookit.integrity.DataRepair;
import io.zookit.integrity.DataState;
import io.zookit.integrity.StorageFacts;
import io.zookit.model.Permissions;
import io.zookit.model.ZnodePath;
import io.zookit.model.Zxid;
import io.zookit.operation.AccessControl;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.memory.monitor.HeapMonitor;
import io.zookit.pipeline.setup.PipelineOptions;
import io.zookit.pipeline.stage.log.DiskSpaceMonitor;
import io.zookit.tree.Znode;
import io.zookit.wire.Endpoint;
import io.zookit.wire.StoredValue;
import io.zookit.wire.Wait;
import io.zookit.wire.WaitReason;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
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
        EnsembleMemberFacts ensemble = facts.ensemble();
        StorageFacts storage = StorageFacts.of(repair, facts.lastZxid());
        MemberStatus.Builder status = MemberStatus.builder()
                .set(Field.STATE, facts.serves() ? MemberState.SERVING : MemberState.LEADERLESS)
                .setText(Field.ROLE, facts.serves() || facts.readsOnly() ? facts.mode() : null)
                .set(Field.RELAY, acceptsRelays ? true : null)
                .set(Field.RELAY_WATCH_CHECK, acceptsRelays ? true : null)
                .set(Field.VERSION, facts.version().replaceFirst(",.*", ""))
                .set(Field.COMMIT, options.runtime().commit())
                .set(Field.STORAGE, options.runtime().storage())
                .set(Field.INSTANCE, Long.toHexString(facts.startup().instance()))
                .set(Field.ZXID, facts.lastZxid())
                .set(Field.LOGGED_ZXID, storage.loggedZxid())
                .set(Field.FORK, storage.fork())
                .set(
                        Field.CLIENTS,
                        facts.server().connections().stream()
                                .filter(MemberStatusReport::isClient)
                                .count())
                .set(Field.ZNODES, facts.nodeCount())
                .set(Field.LOG_STALL_MILLIS, facts.logHangsMillis());
        DataState data = facts.dataState();
        status.setText(Field.INTEGRITY, data.text());
        if (data.awaitsRepair()) {
            status.set(Field.REPAIR_OBSTACLE, repair.obstacle().detail());
            repair.readableZxid().ifPresent(zxid -> status.set(Field.READABLE_ZXID, zxid));
        }
        if (ensemble != null) {
            facts.currentWait().ifPresent(wait -> addWait(wait, ensemble, status));
            status.set(Field.ID, options.runtime().serverId())
                    .setText(Field.RECONFIG_ENABLED, ensemble.sharedSettings().ownValue("reconfigEnabled"))
                    .set(Field.AUTOCREATE, options.runtime().createsDatabase())
                    .set(Field.SHADOW, ensemble.sessions().isShadow())
                    .set(
                            Field.EPOCH,
                            facts.serves()
                                    ? Long.valueOf(Zxid.epoch(facts.role().epochZxid()))
                                    : null)
                    .set(Field.DRAINING, facts.isDraining())
                    .set(Field.TRANSFER, ensemble.controller().lastTransfer());
        } else if (storage.fork() != null) {
            options.runtime().formerServerId().ifPresent(id -> status.set(Field.FORMER_ID, id));
        }
        Map<String, List<Double>> pluginMetrics = options.runtime().plugins();
        status.set(Field.CLIENT_REVOCATIONS, revocations(pluginMetrics, "client_revocations"))
                .set(Field.QUORUM_REVOCATIONS, revocations(pluginMetrics, "quorum_revocations"));
        // A caller who may not see the details still gets the conditions that follow from them, so they go to a
        // separate builder.
        MemberStatus.Builder details = trusted || isOpenToAnyone(facts) ? status : MemberStatus.builder();
        addDetails(facts, pluginMetrics, details);
        return status.conditions(details.set(Field.SAVE_FAILING, storage.isSaveFailing() ? true : null)
                        .build())
                .build();
    }

    /**
     * Adds the reason why this member waits, and the ids of the members. No session can read the membership without a leader, so the ids that a plan
     * needs are open to anyone.
     */
    private void addWait(Wait wait, EnsembleMemberFacts ensemble, MemberStatus.Builder status) {
        status.set(Field.WAIT_REASON, wait.reason())
                .set(Field.WAIT_DIAGNOSIS, wait.diagnosis())
                .memberIds(Field.MEMBER_IDS, Objects.requireNonNullElse(ensemble.membership(), ""))
                .memberIds(Field.PREVIOUS_MEMBER_IDS, previousMembership(ensemble));
    }

    /** Returns the stored membership if the edited server lines wait for a quorum of it, or else an empty string. */
    private String previousMembership(EnsembleMemberFacts ensemble) {
        byte[] stored = ensemble.waitReport().current().reason() == WaitReason.NO_PREVIOUS_QUORUM
                ? repair.storage().values().get(StoredValue.MEMBERSHIP.key())
                : null;
        return stored == null ? "" : new String(stored, StandardCharsets.UTF_8);
    }

    private void addDetails(PipelineFacts facts, Map<String, List<Double>> pluginMetrics, MemberStatus.Builder status) {
        EnsembleMemberFacts ensemble = facts.ensemble();
        DataState data = facts.dataState();
        long disk = diskSpace.bytesBeforeFloor();
        status.set(Field.DISK_HEADROOM_BYTES, disk == Long.MAX_VALUE || data.awaitsRepair() ? null : disk);
        status.set(Field.CERTIFICATE_SECONDS, minDaysAsSeconds(pluginMetrics, "certificate_days_left"))
                .set(Field.QUORUM_CERTIFICATE_SECONDS, minDaysAsSeconds(pluginMetrics, "quorum_certificate_days_left"))
                .set(Field.RENEWAL_SECONDS, minDaysAsSeconds(pluginMetrics, "certificate_renewal_days_left"))
                .set(Field.CERTIFICATE_PROBLEM, flag(pluginMetrics, "certificate_problems"))
                .set(Field.QUORUM_CERTIFICATE_REJECTED, flag(pluginMetrics, "quorum_certificate_rejected"));
        List<String> warnings = options.runtime().pluginWarnings().stream()
                .map(text -> text.replaceFirst("\\.$", ""))
                .toList();
        status.set(Field.PLUGIN_WARNINGS, warnings.isEmpty() ? null : String.join("; ", warnings));
        List<String> failures = options.runtime().readinessFailures();
        status.set(Field.READINESS_FAILURES, failures.isEmpty() ? null : String.join("; ", failures));
        facts.snapshots().historySeconds().ifPresent(seconds -> status.set(Field.HISTORY_SECONDS, seconds));
        status.set(Field.PURGE_FAILING, facts.snapshots().isPurgeFailing() ? true : null);
        status.plugins(options.runtime().activePlugins())
                .set(Field.CONSOLE_HTTP_ADDRESS, adminAddress(pluginMetrics, "console_http_port"))
                .set(Field.CONSOLE_HTTPS_ADDRESS, adminAddress(pluginMetrics, "console_https_port"));
        long heapLimit = heap.dataLimitBytes();
        if (heapLimit != 0) {
            status.set(Field.HEAP_HEADROOM_BYTES, heap.ownHeadroomBytes()).set(Field.HEAP_LIMIT_BYTES, heapLimit);
        }
        if (ensemble != null) {
            status.previousConfig(facts.serves() ? "" : previousMembership(ensemble))
                    .setText(Field.DIGEST, ensemble.digestStatus().get())
                    .set(Field.UNCONFIRMED, repair.isUnconfirmed() ? true : null);
            ensemble.describe(options.runtime().serverId(), status);
        }
    }

    private @Nullable String adminAddress(Map<String, List<Double>> pluginMetrics, String portMetric) {
        List<Double> port = pluginMetrics.get(portMetric);
        return port == null
                ? null
                : new Endpoint(options.runtime().adminHost(), port.get(0).intValue()).toString();
    }

    /** Converts the lowest value of a metric in days. Returns {@code null} if no plugin has measured it. */
    private static @Nullable Long minDaysAsSeconds(Map<String, List<Double>> pluginMetrics, String metric) {
        return pluginMetrics.getOrDefault(metric, List.of()).stream()
                .min(Double::compare)
                .map(days -> Math.round(days * TimeUnit.DAYS.toSeconds(1)))
                .orElse(null);
    }

    private static @Nullable String revocations(Map<String, List<Double>> pluginMetrics, String name) {
        List<Double> count = pluginMetrics.get(name);
        List<Double> fingerprint = pluginMetrics.get(name + "_fingerprint");
        return count == null || fingerprint == null
                ? null
                : count.get(0).longValue() + ","
                        + Long.toHexString(fingerprint.get(0).longValue());
    }

    private static @Nullable Boolean flag(Map<String, List<Double>> pluginMetrics, String metric) {
        return pluginMetrics.getOrDefault(metric, List.of()).stream().anyMatch(value -> value > 0) ? true : null;
    }

    private static boolean isClient(ClientConnection connection) {
        return connection.session() != null && !connection.isAbandoned() && !connection.isAdministrative();
    }

    /** Returns whether a client without credentials could open a session and read the membership. */
    private boolean isOpenToAnyone(PipelineFacts facts) {
        Znode config = facts.state().tree().find(ZnodePath.CONFIG);

        return options.limits().requiredSchemes().isEmpty()
                && (config == null || access.allows(ZnodePath.CONFIG, config.acl(), Permissions.READ, List.of()));
    }
}
