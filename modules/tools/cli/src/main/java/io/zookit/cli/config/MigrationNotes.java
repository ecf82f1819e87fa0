package io.zookit.cli.config;

import io.zookit.config.Config;
import io.zookit.config.Mode;
import io.zookit.config.Problem;
import io.zookit.config.keys.BasicKey;
import io.zookit.config.keys.MonitoringKey;
import io.zookit.config.keys.NetworkKey;
import io.zookit.config.keys.PeerSecurityKey;
import io.zookit.config.keys.SecurityKey;
import io.zookit.storagehost.StorageSelection;
import io.zookit.storagehost.layout.DirectoryScanner;
import io.zookit.storagehost.layout.StoredData;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Names the differences from Apache ZooKeeper that can affect the clients or the jobs of a valid configuration. */
final class MigrationNotes {
    private final Config config;
    private final List<Problem> notes = new ArrayList<>();

    private MigrationNotes(Config config) {
        this.config = config;
    }

    static List<Problem> of(Config config) {
        return of(config, storagesWithData(config));
    }

    private static List<Problem> of(Config config, List<String> storagesWithData) {
        MigrationNotes found = new MigrationNotes(config);
        found.addAdminServerNotes();
        found.addTlsNotes();
        found.addSessionNotes(storagesWithData);
        found.addFailoverNotes();
        found.addLimitNotes();
        found.addVersion310Notes();
        found.addStorageNotes();
        return found.notes;
    }

    /**
     * Returns the notes unless the server has moved to another storage, and so has been migrated.
     *
     * @param verbose whether to list the notes even if there is no ZooKeeper data; otherwise they are only counted
     */
    static List<Problem> unlessMigrated(Config config, boolean verbose) {
        List<String> storages = storagesWithData(config);
        // ZooKeeper writes only the files format, so data in another selected storage was written by Zookit.
        boolean isMigrated = storages.contains(StorageSelection.name(config)) && !usesFiles(config);
        if (isMigrated) {
            return List.of();
        }
        List<Problem> notes = of(config, storages);
        boolean hasZooKeeperData = storages.contains(StoredData.FILES);
        return verbose || hasZooKeeperData || notes.isEmpty()
                ? notes
                : List.of(new Problem(
                        Problem.Severity.NOTE,
                        notes.size() + " differences from ZooKeeper apply to this file. --verbose lists them."));
    }

    private void addAdminServerNotes() {
        if (MonitoringKey.ADMIN_ENABLE_SERVER.flag(config) && !MonitoringKey.ADMIN_SERVER_ADDRESS.isSet(config)) {
            add(
                    "the admin server listens only on loopback. For remote probes, set admin.remoteProbes=true. For all commands, restrict the ACL of / and set admin.serverAddress=0.0.0.0");
        }
    }

    private void addTlsNotes() {
        if (config.secureClientPort().isPresent() || NetworkKey.CLIENT_PORT_UNIFICATION.flag(config)) {
            addProtocolNotes("ssl.", "clients");
        }
        if (PeerSecurityKey.SSL_QUORUM.flag(config) || PeerSecurityKey.PORT_UNIFICATION.flag(config)) {
            addProtocolNotes("ssl.quorum.", "members");
            if (PeerSecurityKey.SSL_QUORUM_HOSTNAME_VERIFICATION.flag(config)) {
                add(
                        "each member's certificate must name its host as the server.N entries do. Run check-config on every member");
            }
        }
    }

    private void addProtocolNotes(String prefix, String peers) {
        if (!has(prefix + "enabledProtocols")
                && config.text(prefix + "protocol").orElse("").equalsIgnoreCase("TLSv1.3")) {
            add(prefix + "protocol=TLSv1.3 refuses TLS 1.2. Remove the line for " + peers
                    + " of ZooKeeper 3.8 and earlier");
        }
        if (!has(prefix + "ciphersuites")) {
            add("TLS 1.2 requires ECDHE with AES. For " + peers + " that lack it, set " + prefix + "ciphersuites");
        }
    }

    private void addSessionNotes(List<String> storagesWithData) {
        if (config.mode() == Mode.STANDALONE && storagesWithData.contains(StoredData.FILES)) {
            add(
                    "a standalone server derives session passwords from a secret, so the sessions of ZooKeeper expire at the migration");
        }
        if (SecurityKey.JAAS_LOGIN_CONFIG.isSet(config)) {
            add(
                    "a SASL client cannot choose another authorization id, and a Kerberos principal keeps its realm if it maps to super or matches no security.auth_to_local rule. Check your sasl ACLs");
        }
    }

    private void addFailoverNotes() {
        if (config.mode() == Mode.QUORUM && !has("consensus.zab.heartbeatTimeout")) {
            add(
                    "the followers replace a silent leader long before syncLimit. If garbage collection pauses or round trips can last half a second, set consensus.zab.heartbeatTimeout");
        }
    }

    private void addLimitNotes() {
        if (!NetworkKey.LIMITS_DATA_BYTES.isSet(config)) {
            add(
                    "data and watches are refused before the heap is full, and writes before the disk is; see docs/reference/limits.md");
        }
    }

    private void addVersion310Notes() {
        if (!MonitoringKey.ADMIN_ENABLE_SERVER.isSet(config)) {
            add(" 3.10", "the admin server runs by default. To keep it off, set admin.enableServer=false");
        }
        if (!BasicKey.ZNODE_CONTAINER_MAX_NEVER_USED_INTERVAL_MS.isSet(config)) {
            add(
                    " 3.10",
                    "a container that never had a child is kept. To delete it, set znode.container.maxNeverUsedIntervalMs=300000");
        }
        if (!NetworkKey.MULTI_READ_MAX_OPS.isSet(config) || !NetworkKey.MULTI_READ_MAX_RESPONSE_BYTES.isSet(config)) {
            add(
                    " 3.10",
                    "a multiRead has no limits of its own. For the same ones, set multiRead.maxOps=1000 and multiRead.maxResponseBytes=67108864");
        }
    }

    private void addStorageNotes() {
        if (!StorageSelection.isExplicit(config)) {
            add(
                    "a server that starts empty, such as a member with a new disk, stores its data in a format that ZooKeeper cannot read. For programs that read the files, set plugin.storage=files");
        }
        if (usesFiles(config)) {
            add(
                    "version-2 records where the log ends. After you restore files that were copied from a running server, accept them with zkTool.sh salvage --restored CONFIG");
        }
        if (config.autopurgePurgeIntervalHours() > 0
                && !BasicKey.HISTORY_RETENTION_HOURS.isSet(config)
                && !BasicKey.HISTORY_MAX_BYTES.isSet(config)) {
            add("purging keeps a history, which takes more disk space. If a disk quota applies, set history.maxBytes");
        }
    }

    private boolean has(String key) {
        return config.entry(key).isPresent();
    }

    private void add(String difference) {
        add("", difference);
    }

    private void add(String version, String difference) {
        notes.add(new Problem(Problem.Severity.NOTE, "unlike in ZooKeeper" + version + ", " + difference + "."));
    }

    private static boolean usesFiles(Config config) {
        return StorageSelection.name(config).equals(StoredData.FILES);
    }

    private static List<String> storagesWithData(Config config) {
        try {
            return new DirectoryScanner(config).scan(_ -> false).withData();
        } catch (IOException unreadable) {
            // Only a check that needs no access to the data gets here.
            return List.of();
        }
    }
}
