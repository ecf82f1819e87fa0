package io.zookit.assembly.procedures;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.ToolRun;
import io.zookit.assembly.fixture.Znodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Moves one stopped server between ZooKeeper, Zookit and the storage formats. Like an operator, it knows which format has the live data. */
final class Migration {
    /** More than the application writes in a whole procedure, so that the rehearsal has the higher zxid. */
    private static final int REHEARSAL_ZNODES = 100;

    private static final String FILE_BACKUP = "backup-1";

    private static final String FOLDER = "version-2";
    private static final String OLD_FOLDER = "mapdb-1";
    private static final String MAPDB_NAMES =
            "log.???????????????? snapshot.???????????????? value.* history.* dataLogDir";
    private static final String ZOOKEEPER_NAMES =
            "$(ls | grep -E '^((log|snapshot)[.][0-9a-f]{1,15}|[a-z]+Epoch|dataLogDir)$')";

    private enum Format {
        FILES("files"),
        MAPDB("mapdb");

        final String storage;

        Format(String storage) {
            this.storage = storage;
        }

        Format other() {
            return this == FILES ? MAPDB : FILES;
        }
    }

    private final Host host;
    private final Member member;
    private Format live = Format.MAPDB;
    private boolean hasSecondFormat;
    private boolean usesOldLayout;
    private int foldersSetAside;

    Migration(Host host) {
        this.host = host;
        this.member = host.member();
    }

    void installZooKeeper() {
        member.becomes(Member.Kind.APACHE);
        live = Format.FILES;
    }

    void switchToZookit() {
        member.becomes(Member.Kind.OURS);
        member.startsThrough(List.of());
    }

    /** Until the next job, {@code mapdb} has its folder beside {@code version-2}, as if release 1.2.0 had created it. */
    void useOldLayout() throws Exception {
        if (live == Format.FILES) {
            convert();
        }
        usesOldLayout = true;
        moveToOldLayout();
    }

    private void moveToOldLayout() throws Exception {
        inEachVolume(
                "mv version-2 mapdb-1 && rm -f mapdb-1/value.layout && find mapdb-1 -name 'snapshot.*' -size 1 -delete");
    }

    private String folderOf(Format format) {
        return format == Format.MAPDB && usesOldLayout ? OLD_FOLDER : FOLDER;
    }

    void switchToImage() {
        Path distribution = Distribution.built().directory();
        List<Path> volumes = host.volumes();
        member.becomes(Member.Kind.OURS);
        // The shell ignores the usual command, which follows as further arguments.
        member.startsThrough(List.of(
                "env",
                "PATH=" + distribution.resolve("bin") + ":" + System.getenv("PATH"),
                "ZOO_UID=0",
                "ZOO_CONF_DIR=" + member.configuration().getParent(),
                "ZOO_DATA_DIR=" + member.data(),
                "ZOO_DATA_LOG_DIR=" + volumes.get(volumes.size() - 1),
                "sh",
                "-c",
                "exec \"$0\" zkServer.sh start-foreground",
                distribution.resolve("image/docker-entrypoint.sh").toString()));
    }

    /** Forgets to convert at first, and then runs the command of the manual. */
    void switchToZooKeeper() throws Exception {
        member.becomes(Member.Kind.APACHE);
        if (live == Format.MAPDB) {
            host.start();
            assertEquals(1, member.process().exitCode(), "ZooKeeper's exit code on mapdb data");
            tool("convert", "zoo.cfg", "files:zoo.cfg").expect(0);
            live = Format.FILES;
        }
    }

    /** Converts to the other format, with the command that earlier releases document. */
    void convert() throws Exception {
        String[] command = {"convert", "--set-aside", live.storage + ":zoo.cfg", live.other().storage + ":zoo.cfg"};
        if (live == Format.FILES) {
            copyFolder(FOLDER, FILE_BACKUP);
        }
        ToolRun conversion = tool(command);
        if (conversion.exitCode() != 0 && hasSecondFormat) {
            removeSecondFormat(conversion.text());
            conversion = tool(command);
        }
        conversion.expect(0);
        live = live.other();
        hasSecondFormat = false;
        if (usesOldLayout && Files.exists(member.data().resolve("version-2/value.layout"))) {
            moveToOldLayout();
        }
        member.becomes(Member.Kind.OURS);
    }

    /** Converts, tries Zookit, and returns to ZooKeeper on the backup. Everything outside {@code version-2} stays. Only for a standalone server. */
    void rehearse() throws Exception {
        switchToZooKeeper();
        convert();
        start();
        try (Client client = member.connect()) {
            Znodes.authenticate(client.zk());
            Znodes.fill(client.zk(), "/rehearsal", REHEARSAL_ZNODES, 1);
        }
        host.stop();
        copyFolder(FILE_BACKUP, FOLDER);
        installZooKeeper();
        hasSecondFormat = usesOldLayout;
    }

    /** Backs up ZooKeeper's files, and deletes everything else. {@link #restoreFiles} follows. */
    void reinstall() throws Exception {
        switchToZooKeeper();
        copyFolder(FOLDER, FILE_BACKUP);
        for (Path volume : host.volumes()) {
            for (Path entry : Distribution.list(volume)) {
                if (!entry.endsWith(FILE_BACKUP) && !entry.endsWith("myid")) {
                    Distribution.delete(entry);
                }
            }
        }
        if (usesOldLayout) {
            inEachVolume("mkdir mapdb-1");
        }
        member.becomes(Member.Kind.OURS);
        live = Format.MAPDB;
        hasSecondFormat = false;
    }

    void restoreFiles() throws Exception {
        unpackFiles();
        live = Format.FILES;
    }

    /** Puts ZooKeeper's files from before the last conversion beside the converted data. */
    void restoreOutdatedFiles() throws Exception {
        if (live == Format.FILES) {
            convert();
        }
        if (Files.exists(member.data().resolve(FILE_BACKUP))) {
            unpackFiles();
        }
    }

    /** Starts Zookit while the live folder has another name. Like ZooKeeper it may start empty, but never on an older copy. */
    void renameLiveFolderAndBack() throws Exception {
        member.becomes(Member.Kind.OURS);
        if (hasSecondFormat) {
            start();
            host.stop();
        }
        String folder = usesOldLayout ? folderOf(live) : FOLDER;
        moveFolder(folder, "renamed-2");
        if (checkAndStart().isEmpty()) {
            try (Client client = member.connect()) {
                assertEquals(List.of("zookeeper"), client.zk().getChildren("/", false));
            }
        }
        host.stop();
        // The empty server has created the new layout.
        for (Path volume : host.volumes()) {
            vacated(volume.resolve(FOLDER));
        }
        moveFolder("renamed-2", folder);
    }

    /** Starts the selected server. Zookit must refuse exactly if there is a second format, which is then removed. */
    void start() throws Exception {
        if (member.kind() == Member.Kind.APACHE) {
            host.start();
            assertTrue(host.awaitStartup(), "ZooKeeper starts");
            return;
        }
        if (hasSecondFormat) {
            removeSecondFormat(checkAndStart().orElseThrow(() -> new AssertionError("Zookit starts on two formats")));
        }
        assertEquals(Optional.empty(), checkAndStart());
    }

    /** Requires that {@code check-config} predicts the startup, and returns its output if both fail. */
    private Optional<String> checkAndStart() throws Exception {
        ToolRun check = tool("check-config", "zoo.cfg");
        host.start();
        boolean started = host.awaitStartup();
        assertEquals(started, check.exitCode() == 0, check.text());
        assertFalse(
                check.text().lines().anyMatch(line -> line.contains("outdated") && line.contains(folderOf(live))),
                check.text());
        return started ? Optional.empty() : Optional.of(check.text());
    }

    /** Follows the remedy in a refusal. */
    private void removeSecondFormat(String refusal) throws Exception {
        assertTrue(refusal.contains(folderOf(live.other())), refusal);
        if (usesOldLayout) {
            moveFolder(folderOf(live.other()), "unwanted-" + ++foldersSetAside);
        } else {
            inEachVolume("cd version-2 && rm -f " + (live == Format.FILES ? MAPDB_NAMES : ZOOKEEPER_NAMES));
        }
        hasSecondFormat = false;
    }

    private void unpackFiles() throws Exception {
        inEachVolume("cp -a " + FILE_BACKUP + "/. " + FOLDER);
        hasSecondFormat = true;
    }

    private void inEachVolume(String commands) throws Exception {
        for (Path volume : host.volumes()) {
            ToolRun.of(volume, Map.of(), List.of("sh", "-ec", commands)).expect(0);
        }
    }

    /** Makes a running server Zookit with its data in {@code version-2}, and drops the backup, which a job may change. */
    void prepareForJob() throws Exception {
        if (member.kind() == Member.Kind.APACHE) {
            host.stop();
            switchToZookit();
            start();
        } else if (usesOldLayout && live == Format.MAPDB) {
            host.stop();
            tool("convert", "--flatten", "zoo.cfg").expect(0);
            start();
        }
        usesOldLayout = false;
        for (Path volume : host.volumes()) {
            vacated(volume.resolve(FILE_BACKUP));
        }
    }

    boolean usesMapdb() {
        return live == Format.MAPDB;
    }

    @Override
    public String toString() {
        return live.storage;
    }

    private void copyFolder(String from, String to) throws IOException {
        for (Path volume : host.volumes()) {
            Distribution.copy(volume.resolve(from), vacated(volume.resolve(to)));
        }
    }

    private void moveFolder(String from, String to) throws IOException {
        for (Path volume : host.volumes()) {
            Files.move(volume.resolve(from), vacated(volume.resolve(to)));
        }
    }

    private static Path vacated(Path folder) throws IOException {
        if (Files.exists(folder)) {
            Distribution.delete(folder);
        }
        return folder;
    }

    private ToolRun tool(String... arguments) throws Exception {
        // check-config ignores CLIENT_JVMFLAGS.
        String options = "-XX:TieredStopAtLevel=1";
        return ToolRun.tool(member.configuration().getParent(), Map.of("JVMFLAGS", options), arguments);
    }
}
