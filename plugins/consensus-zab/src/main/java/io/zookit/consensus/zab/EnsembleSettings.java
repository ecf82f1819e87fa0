package io.zookit.consensus.zab;

import io.zookit.replication.MemberSettings;
import io.zookit.spi.MemoryBudget;
import io.zookit.spi.PluginContext;
import io.zookit.spi.Setting;
import io.zookit.spi.Settings;
import io.zookit.wire.MembershipFormatException;
import io.zookit.wire.MembershipText;
import io.zookit.wire.ServerLine;
import io.zookit.zab.driver.ObserverLimits;
import io.zookit.zab.driver.ZabSettings;
import io.zookit.zab.membership.Membership;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The configuration of the ensemble and of this server within it.
 *
 * @param serverId this server's id
 * @param membership the configured membership
 * @param zab the settings of the Zab node
 * @param connectTimeoutMillis the timeout for connecting to another server
 * @param bindTriesMax the maximum number of attempts to bind a port, or 0 for no limit
 * @param listenOnAllAddresses whether the ports are bound on all addresses of the machine
 * @param standaloneEnabled whether the ensemble must keep at least two voters
 * @param autocreate whether this server, if it has no data, may vote as long as no other server has data
 * @param observerMasterPort the port on which followers serve observers, or 0
 * @param inputBytesMax the limit for the packets of one link that were read but not handled yet
 * @param file the static configuration file, or empty if the server has none
 */
record EnsembleSettings(
        long serverId,
        Membership membership,
        ZabSettings zab,
        int connectTimeoutMillis,
        int bindTriesMax,
        boolean listenOnAllAddresses,
        boolean standaloneEnabled,
        boolean autocreate,
        int observerMasterPort,
        long inputBytesMax,
        Optional<Path> file) {
    private static final Logger LOG = LoggerFactory.getLogger(EnsembleSettings.class);

    /** The part of the memory for replication that is for packets that were read but not handled yet. */
    private static final int INPUT_SHARE = 8;

    static final Setting MEMBERS = Setting.standard("members", "server.N");
    private static final Setting GROUPS = Setting.standard("groups", "group.N");
    private static final Setting WEIGHTS = Setting.standard("weights", "weight.N");
    private static final Setting SERVER_ID = Setting.standard("serverId", "config.serverId");
    private static final Setting TICK_TIME = Setting.standard("tickTime", "tickTime");
    // With server lines, both limits are required. The fallbacks apply if the members are set in another way.
    private static final Setting INIT_LIMIT =
            Setting.standard("initLimit", "initLimit").withDefault("10");
    private static final Setting SYNC_LIMIT =
            Setting.standard("syncLimit", "syncLimit").withDefault("5");
    private static final Setting HEARTBEAT_TIMEOUT = new Setting(
            "heartbeatTimeout",
            "700",
            "The time in milliseconds after which the followers replace a silent leader, or 0 to rely on syncLimit alone. The longest"
                    + " value among the voters applies. It should be well above the longest garbage collection pause and the round-trip time.");
    private static final Setting OBSERVER_MASTER_PORT = Setting.standard("observerMasterPort", "observerMasterPort");
    private static final Setting SNAPSHOT_SYNCS =
            Setting.standard("maxConcurrentSnapSyncs", "leader.maxConcurrentSnapSyncs");
    private static final Setting DIFF_SYNCS =
            Setting.standard("maxConcurrentDiffSyncs", "leader.maxConcurrentDiffSyncs");
    private static final Setting OBSERVER_ELECTION_DELAY =
            Setting.standard("observerElectionDelay", "observer.election.DelayMs");
    private static final Setting OBSERVER_RECONNECT_DELAY =
            Setting.standard("observerReconnectDelay", "observer.reconnectDelayMs");
    private static final Setting CONNECT_TIMEOUT = Setting.standard("cnxTimeout", "cnxTimeout");
    private static final Setting NOTIFICATION_MIN =
            Setting.standard("minNotificationInterval", "fastleader.minNotificationInterval");
    private static final Setting NOTIFICATION_MAX =
            Setting.standard("maxNotificationInterval", "fastleader.maxNotificationInterval");
    private static final Setting BIND_TRIES = Setting.standard("electionPortBindRetry", "electionPortBindRetry");
    private static final Setting ALL_ADDRESSES = Setting.standard("quorumListenOnAllIPs", "quorumListenOnAllIPs");
    // Only an explicit value is compared with the server line.
    private static final Setting PEER_TYPE =
            Setting.standard("peerType", "peerType").withDefault("");

    private static final Setting SHADOW =
            Setting.standard("shadow", "shadow.enabled").withDefault("false");
    private static final Setting RECONFIG = Setting.standard("reconfigEnabled", "reconfigEnabled");
    private static final Setting STANDALONE = Setting.standard("standaloneEnabled", "standaloneEnabled");

    private static final Setting AUTOCREATE = Setting.standard("autocreate", "db.autocreate");

    private static final Setting DYNAMIC_FILE = Setting.standard("dynamicConfigFile", "dynamicConfigFile");
    private static final Setting CONFIG_FILE = Setting.standard("configFile", "config.file");

    static List<Setting> all() {
        return List.of(
                MEMBERS,
                GROUPS,
                WEIGHTS,
                SERVER_ID,
                TICK_TIME,
                INIT_LIMIT,
                SYNC_LIMIT,
                HEARTBEAT_TIMEOUT,
                OBSERVER_MASTER_PORT,
                SNAPSHOT_SYNCS,
                DIFF_SYNCS,
                OBSERVER_ELECTION_DELAY,
                OBSERVER_RECONNECT_DELAY,
                CONNECT_TIMEOUT,
                NOTIFICATION_MIN,
                NOTIFICATION_MAX,
                BIND_TRIES,
                ALL_ADDRESSES,
                PEER_TYPE,
                SHADOW,
                RECONFIG,
                STANDALONE,
                DYNAMIC_FILE,
                CONFIG_FILE,
                AUTOCREATE);
    }

    /** Reads the settings. */
    static EnsembleSettings of(PluginContext context) {
        Settings settings = context.settings();
        Membership membership = membership(settings);
        long serverId = serverId(context);
        ServerLine self = membership.member(serverId);
        if (self == null) {
            throw settings.invalid(
                    MEMBERS.name(),
                    "there is no entry server." + serverId + ", and " + serverId
                            + " is this server's id (myid); correct the server.N entries or the id. A server that was"
                            + " removed from the ensemble needs its own server.N entry to rejoin");
        }
        warnAboutPeerType(settings, self);
        if (settings.flag(SHADOW.name())) {
            // A shadow is not a member, so it has no addresses and opens no ports.
            SortedMap<Long, ServerLine> others = new TreeMap<>(membership.members());
            others.remove(serverId);
            membership = new Membership(membership.version(), others, membership.groups(), membership.weights());
        }
        int observerMasterPort = (int) settings.number(OBSERVER_MASTER_PORT.name(), 0, 65_535);
        return new EnsembleSettings(
                serverId,
                membership,
                fitToHeap(
                                ZabSettings.of(
                                        serverId,
                                        number(settings, TICK_TIME, 1),
                                        number(settings, INIT_LIMIT, 1),
                                        number(settings, SYNC_LIMIT, 1)),
                                context.memoryBudget())
                        .withHeartbeatTimeout(number(settings, HEARTBEAT_TIMEOUT, 0))
                        .withObserverMasters(observerMasterPort != 0)
                        .withObserverLimits(observerLimits(settings))
                        .withReconfig(settings.flag(RECONFIG.name()))
                        .withNotifications(
                                number(settings, NOTIFICATION_MIN, 1), number(settings, NOTIFICATION_MAX, 1)),
                number(settings, CONNECT_TIMEOUT, 1),
                number(settings, BIND_TRIES, 0),
                settings.flag(ALL_ADDRESSES.name()),
                settings.flag(STANDALONE.name()),
                settings.flag(AUTOCREATE.name()),
                observerMasterPort,
                inputBytes(context.memoryBudget()),
                settings.text(CONFIG_FILE.name())
                        .filter(text -> !text.isEmpty())
                        .map(Path::of));
    }

    private static ObserverLimits observerLimits(Settings settings) {
        return new ObserverLimits(
                number(settings, SNAPSHOT_SYNCS, 1),
                number(settings, DIFF_SYNCS, 1),
                number(settings, OBSERVER_ELECTION_DELAY, 0),
                number(settings, OBSERVER_RECONNECT_DELAY, 0),
                settings.flag(SHADOW.name()));
    }

    private static long inputBytes(MemoryBudget budget) {
        return budget.replicationBytes() / INPUT_SHARE;
    }

    /** Sizes the buffers. The backlog and the queues of all learners hold the same records, so they share one limit. */
    private static ZabSettings fitToHeap(ZabSettings zab, MemoryBudget budget) {
        return zab.withHistory(
                        zab.limits().historyTransactionsMax(),
                        Math.min(zab.limits().historyBytesMax(), budget.recentHistoryBytes()),
                        zab.limits().logSyncTransactionsMax())
                .withBounds(
                        budget.replicationBytes() - inputBytes(budget),
                        zab.limits().counterMax());
    }

    private static int number(Settings settings, Setting setting, int least) {
        return (int) settings.number(setting.name(), least, Integer.MAX_VALUE);
    }

    private static Membership membership(Settings settings) {
        String text = settings.text(MEMBERS.name())
                .orElseThrow(() -> settings.invalid(MEMBERS.name(), "an ensemble needs server.N entries"));
        String groups = settings.text(GROUPS.name()).orElse("");
        String weights = settings.text(WEIGHTS.name()).orElse("");
        try {
            String file = settings.text(DYNAMIC_FILE.name()).orElse("");
            return Membership.parse(String.join("\n", text, groups, weights))
                    .withVersion(MembershipText.versionOfFile(file));
        } catch (MembershipFormatException e) {
            throw settings.invalid(MEMBERS.name(), String.valueOf(e.getMessage()));
        }
    }

    private static long serverId(PluginContext context) {
        Settings settings = context.settings();
        if (settings.text(SERVER_ID.name()).orElse("").isEmpty()) {
            throw settings.invalid(
                    SERVER_ID.name(),
                    "write this server's id to the file "
                            + context.dataDirectory().resolve("myid"));
        }
        return settings.number(SERVER_ID.name(), 0, Long.MAX_VALUE - 1);
    }

    private static void warnAboutPeerType(Settings settings, ServerLine self) {
        String written = settings.text(PEER_TYPE.name()).orElse("").strip().toLowerCase(Locale.ROOT);
        if (!written.isEmpty() && written.equals("observer") == self.voter()) {
            LOG.warn(
                    "peerType={} has no effect: the entry server.{} makes this server {}",
                    written,
                    self.id(),
                    self.voter() ? "a participant" : "an observer");
        }
    }

    /** Returns the settings that do not depend on the transport. */
    MemberSettings member(Path dataDirectory) {
        return new MemberSettings(
                zab, membership, standaloneEnabled, autocreate || EmptyStart.isNewServer(dataDirectory));
    }

    /** Returns how long a peer may be silent during an exchange ({@code syncLimit}). */
    int silenceMillis() {
        return (int) Math.min(zab.timing().sync(), Integer.MAX_VALUE);
    }

    /** Returns how long a snapshot transfer may make no progress ({@code initLimit}). */
    int transferMillis() {
        return (int) Math.min(zab.timing().init(), Integer.MAX_VALUE);
    }

    boolean isShadow() {
        return zab.observerLimits().shadow();
    }
}
