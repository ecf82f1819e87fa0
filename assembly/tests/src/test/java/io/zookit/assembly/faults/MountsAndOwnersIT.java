package io.zookit.assembly.faults;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.Maven;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.PluginCompiler;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.ToolRun;
import io.zookit.assembly.fixture.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Restores a copy to one member whose data directory has bind mounts or files of another user. A step that these prevent must
 * change nothing, and must succeed once the operator has removed them. All members must then serve the copy.
 *
 * <p>The member and its tools run in a user namespace, where root has no privileges over the files of other users.
 */
class MountsAndOwnersIT {
    private static final int FOREIGN_UID = 54_321;
    private static final int COPIED_ZNODES = 10;
    private static final int ALL_ZNODES = 20;

    /** The exit codes after which the systemd unit does not restart a server. */
    private static final List<Integer> FINAL_EXIT_CODES = List.of(2, 3);

    private enum Storage {
        MAPDB("mapdb", "version-2", new Procedure(Copy.LIVE, Condition.MOUNTED_STORAGE, Others.INTACT)),
        FILES("files", "version-2", new Procedure(Copy.DAMAGED, Condition.UNREADABLE_FILES, Others.INTACT)),
        BYTES("journal", "journal-log", new Procedure(Copy.DAMAGED, Condition.MOUNTED_STORAGE, Others.EMPTY));

        final String id;
        final String logFolder;
        final Procedure sample;

        Storage(String id, String logFolder, Procedure sample) {
            this.id = id;
            this.logFolder = logFolder;
            this.sample = sample;
        }
    }

    private enum Copy {
        /** The log was copied before further writes, and the other files after them. */
        LIVE,
        /** The log has a corrupt record, so accepting the copy replaces the files. */
        DAMAGED
    }

    /** In addition, the data directory always has a backup and a {@code lost+found} of another user. */
    private enum Condition {
        MOUNTED_DATA_DIRECTORY,
        MOUNTED_STORAGE,
        /** Another user owns the storage's directory and all its files. */
        FOREIGN_STORAGE,
        /** Another user owns the log files. */
        READ_ONLY_FILES,
        UNREADABLE_FILES;

        boolean isMount() {
            return this == MOUNTED_DATA_DIRECTORY || this == MOUNTED_STORAGE;
        }

        boolean stopsEveryStartup() {
            return this == FOREIGN_STORAGE || this == UNREADABLE_FILES;
        }
    }

    private enum Others {
        INTACT,
        EMPTY
    }

    private record Procedure(Copy copy, Condition condition, Others others) {}

    @TempDir
    Path directory = Path.of("");

    private Distribution kit = Distribution.built();
    private List<String> launcher = List.of();

    @BeforeEach
    void requireMountsAndOwners() throws Exception {
        assumeTrue(Files.getAttribute(directory, "unix:uid").equals(0), "only root can change the owner of a file");
        assumeTrue(
                Running.program("unshare").isPresent()
                        && run(withBindMount(directory), "true").exitCode() == 0,
                "this system does not allow a mount namespace");
    }

    /** Returns a command that runs its arguments while a directory is mounted on itself, so that its device stays the same. */
    private static List<String> withBindMount(Path folder) {
        return List.of(
                "unshare",
                "--map-root-user",
                "--mount",
                "sh",
                "-c",
                "mount --bind \"$0\" \"$0\" && exec \"$@\"",
                folder.toString());
    }

    private ToolRun run(List<String> prefix, String... command) throws Exception {
        return ToolRun.of(
                directory,
                Map.of(),
                Stream.concat(prefix.stream(), Stream.of(command)).toList());
    }

    /** The procedures beside empty members come last, because they delete the intact data. */
    private static List<Procedure> procedures(Storage storage) {
        List<Procedure> all = new ArrayList<>();
        for (Others others : Others.values()) {
            for (Condition condition : Condition.values()) {
                for (Copy copy : Copy.values()) {
                    // Such a condition is removed before the member meets the others, so one procedure for each copy
                    // suffices.
                    if (!condition.stopsEveryStartup() || (copy == Copy.LIVE) == (others == Others.EMPTY)) {
                        all.add(new Procedure(copy, condition, others));
                    }
                }
            }
        }
        return Boolean.getBoolean("zookit.sweep.all") ? all : List.of(storage.sample);
    }

    @ParameterizedTest
    @EnumSource
    void allMembersServeTheRestoredCopy(Storage storage) throws Exception {
        if (storage == Storage.BYTES) {
            kit = kit.copyTo(directory.resolve("kit"));
            Path project = Maven.source().resolve("templates/storage-plugin");
            PluginCompiler.build(directory, kit, project, kit.plugins().resolve("storage-journal"));
        }
        try (Ensemble ensemble =
                Ensemble.ofOurs(directory, 3).with("plugin.storage=" + storage.id, "preAllocSize=64")) {
            ensemble.members().forEach(member -> member.runs(kit));
            Member member = ensemble.startAll().member(1);
            makeCopies(member, storage);
            assertAll(procedures(storage).stream().map(procedure -> () -> {
                try (member) {
                    assertDoesNotThrow(() -> check(ensemble, storage, procedure), procedure::toString);
                }
            }));
        }
    }

    private Path pathOf(Copy copy) {
        return directory.resolve(copy.name());
    }

    private void makeCopies(Member member, Storage storage) throws Exception {
        Path folder = member.data().resolve(storage.logFolder);
        Map<Path, String> earlyLogs = new TreeMap<>();
        try (Client client = member.connect()) {
            for (int number = 1; number <= ALL_ZNODES; number++) {
                client.zk()
                        .create("/" + number, Client.bytes(data(number)), Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
                if (number == COPIED_ZNODES) {
                    member.awaitStored(data(number));
                    earlyLogs.putAll(contents(logs(folder)));
                }
            }
        }
        member.awaitStored(data(ALL_ZNODES));
        member.end();
        for (Copy copy : Copy.values()) {
            Distribution.copy(member.data(), pathOf(copy));
        }
        for (Map.Entry<Path, String> log : contents(logs(folder)).entrySet()) {
            Path name = member.data().relativize(log.getKey());
            String lost = data(COPIED_ZNODES + 1);
            Files.writeString(pathOf(Copy.LIVE).resolve(name), earlyLogs.getOrDefault(log.getKey(), ""), ISO_8859_1);
            Files.writeString(
                    pathOf(Copy.DAMAGED).resolve(name),
                    log.getValue().replace(lost, "?".repeat(lost.length())),
                    ISO_8859_1);
        }
    }

    private static String data(int number) {
        return "data of znode " + number;
    }

    private void check(Ensemble ensemble, Storage storage, Procedure procedure) throws Exception {
        Member member = ensemble.member(1);
        if (procedure.others() == Others.EMPTY) {
            for (Member other : ensemble.members()) {
                other.close();
            }
            for (Member other : ensemble.members().subList(1, 3)) {
                other.wipeKeepingId();
                other.startAgain();
            }
            ensemble.awaitAll();
        }
        member.wipe();
        Distribution.copy(pathOf(procedure.copy()), member.data());
        Path folder = member.data().resolve(storage.logFolder);
        Map<Path, String> backups = addForeignBackups(folder);
        List<String> logs = List.copyOf(contents(logs(folder)).values());
        apply(procedure.condition(), folder);

        boolean wasRefused = start(member, folder, procedure.condition());
        assertTrue(wasRefused || !procedure.condition().stopsEveryStartup(), member.process()::text);
        if (!member.serves()) {
            member.end();
            assertEquals(List.of(), member.setAside());
            assertFalse(Files.exists(member.data().resolve("repair-journal")));
            assertTrue(logs.equals(List.copyOf(contents(logs(folder)).values())), "the log is unchanged");
            assertEquals(Others.EMPTY, procedure.others(), member::text);
            acceptCopy(member, folder, procedure);
            start(member, folder, procedure.condition());
        }

        assertServed(ensemble, procedure.others() == Others.INTACT ? ALL_ZNODES : COPIED_ZNODES);
        assertTrue(backups.equals(contents(List.copyOf(backups.keySet()))), "the backups are unchanged");
        if (procedure.others() == Others.INTACT || procedure.copy() == Copy.DAMAGED) {
            boolean isInside = procedure.condition() == Condition.MOUNTED_STORAGE;
            List<Path> kept = isInside
                    ? Distribution.list(folder).stream()
                            .filter(Files::isDirectory)
                            .toList()
                    : member.setAside();
            assertEquals(1, kept.size(), member::text);
            Path old = isInside ? kept.get(0) : kept.get(0).resolve(storage.logFolder);
            assertTrue(logs.equals(List.copyOf(contents(logs(old)).values())), "the old log is kept");
        }
    }

    private static Map<Path, String> addForeignBackups(Path folder) throws IOException {
        Map<Path, String> added = new TreeMap<>();
        for (String name : List.of("lost+found", folder.getFileName() + ".bak", "backup-1")) {
            Path backup = folder.resolveSibling(name);
            Distribution.copy(folder, backup);
            added.putAll(contents(Distribution.list(backup)));
            setOwner(tree(backup), FOREIGN_UID);
            Files.setPosixFilePermissions(
                    backup, PosixFilePermissions.fromString(name.endsWith(".bak") ? "rwxr-xr-x" : "rwx------"));
        }
        return added;
    }

    private void apply(Condition condition, Path folder) throws IOException {
        launcher = switch (condition) {
            case MOUNTED_DATA_DIRECTORY -> withBindMount(folder.getParent());
            case MOUNTED_STORAGE -> withBindMount(folder);
            default -> List.of("unshare", "--map-root-user");
        };
        if (!condition.isMount()) {
            setOwner(condition == Condition.FOREIGN_STORAGE ? tree(folder) : logs(folder), FOREIGN_UID);
            for (Path log : logs(folder)) {
                Files.setPosixFilePermissions(
                        log,
                        PosixFilePermissions.fromString(
                                condition == Condition.UNREADABLE_FILES ? "rw-------" : "rw-r--r--"));
            }
        }
    }

    private void removeCondition(Path folder) throws IOException {
        launcher = List.of("unshare", "--map-root-user");
        setOwner(tree(folder), 0);
    }

    /** Starts the member, if necessary without the condition. Returns whether that was necessary. */
    private boolean start(Member member, Path folder, Condition condition) throws Exception {
        Map<Path, String> before = contents(tree(folder));
        if (starts(member)) {
            return false;
        }
        String output = member.process().text();
        assertFalse(condition.isMount(), output);
        assertTrue(FINAL_EXIT_CODES.contains(member.process().exitCode()), output);
        assertTrue(output.contains(folder.toString()), output);
        assertTrue(before.equals(contents(tree(folder))), "a refused startup changes nothing");
        removeCondition(folder);
        assertTrue(starts(member), member.process()::text);
        return true;
    }

    /** Waits until a new process exits, serves, or names the reason why its repair cannot proceed. */
    private boolean starts(Member member) throws Exception {
        member.startsThrough(launcher);
        member.startAgain();
        Waiting.until(
                Running.PATIENCE,
                () -> !member.lives() || member.serves() || isWaiting(member.word("memb")),
                member.process()::text);
        return member.lives();
    }

    private static boolean isWaiting(String status) {
        return status.contains("was elected without data");
    }

    private void acceptCopy(Member member, Path folder, Procedure procedure) throws Exception {
        Map<Path, String> before = contents(tree(folder));
        ToolRun salvage = salvage(member);
        if (salvage.exitCode() != 0) {
            assertFalse(procedure.condition().isMount(), salvage::text);
            assertTrue(salvage.text().contains(folder.toString()), salvage::text);
            assertTrue(before.equals(contents(tree(folder))), salvage::text);
            assertEquals(List.of(), member.setAside());
            removeCondition(folder);
            salvage = salvage(member);
        }
        salvage.expect(0, "Start the server");
    }

    private ToolRun salvage(Member member) throws Exception {
        String tool = kit.directory().resolve("bin/zkTool.sh").toString();
        return run(launcher, tool, "salvage", member.configuration().toString(), "--restored", "--yes");
    }

    /** Opening a session is a write, so no client connects while an empty member may still lead. */
    private static void assertServed(Ensemble ensemble, int znodes) throws Exception {
        ensemble.awaitAll();
        for (Member member : ensemble.members()) {
            Waiting.until(Running.PATIENCE, () -> servesData(member), ensemble::text);
            try (Client client = member.connect()) {
                for (int number = 1; number <= znodes; number++) {
                    assertEquals(data(number), Client.text(client.zk().getData("/" + number, false, null)));
                }
            }
        }
    }

    private static boolean servesData(Member member) {
        Matcher count = Pattern.compile("Node count: ([0-9]+)").matcher(member.word("srvr"));
        return count.find() && Integer.parseInt(count.group(1)) > COPIED_ZNODES;
    }

    private static List<Path> logs(Path folder) {
        return Distribution.list(folder).stream()
                .filter(file -> file.getFileName().toString().startsWith("log."))
                .toList();
    }

    private static List<Path> tree(Path folder) throws IOException {
        try (Stream<Path> paths = Files.walk(folder)) {
            return paths.toList();
        }
    }

    /** Omits empty files, which locking may create. */
    private static Map<Path, String> contents(List<Path> paths) throws IOException {
        Map<Path, String> contents = new TreeMap<>();
        for (Path path : paths) {
            if (Files.isRegularFile(path) && Files.size(path) > 0) {
                contents.put(path, Files.readString(path, ISO_8859_1));
            }
        }
        return contents;
    }

    private static void setOwner(List<Path> paths, int uid) throws IOException {
        for (Path path : paths) {
            Files.setAttribute(path, "unix:uid", uid);
        }
    }
}
