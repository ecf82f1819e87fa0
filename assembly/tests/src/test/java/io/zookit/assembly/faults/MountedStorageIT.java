package io.zookit.assembly.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.Waiting;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The repair of a member whose storage directory cannot be moved. */
class MountedStorageIT {
    @TempDir
    Path directory = Path.of("");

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

    private boolean canMount() throws InterruptedException {
        if (Running.program("unshare").isEmpty()) {
            return false;
        }
        List<String> probe = Stream.concat(withBindMount(directory).stream(), Stream.of("true"))
                .toList();
        try (Running mount = Running.start(directory, Map.of(), probe)) {
            return mount.exitCode() == 0;
        }
    }

    @Test
    void aDamagedMemberOnABindMountWaitsAndIsRepairedWithoutIt() throws Exception {
        assumeTrue(canMount(), "this system does not allow a mount namespace");
        try (Ensemble ensemble = Ensemble.ofOurs(directory, 3).startAll().filled("/a", 10)) {
            Member member = ensemble.awaitFollower();
            member.end();
            Path folder = member.data().resolve("mapdb-1");
            Files.writeString(folder.resolve("value.acceptedEpoch"), "damaged");

            member.startsThrough(withBindMount(folder));
            member.startAgain();
            Waiting.until(() -> member.word("memb").contains("symbolic link or a mount point"), member::text);
            member.end();
            assertFalse(Files.exists(member.data().resolve("repair-journal")));
            assertEquals(List.of(), member.setAside());

            member.startsThrough(List.of());
            member.startAgain();
            ensemble.awaitAll();
            assertEquals(1, member.setAside().size());
            ensemble.assertConsistent("after the repair");
        }
    }
}
