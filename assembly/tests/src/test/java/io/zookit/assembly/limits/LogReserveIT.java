package io.zookit.assembly.limits;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The preallocated space in which sessions can be logged on a full disk. */
@Tag("premerge")
class LogReserveIT {
    private static final int RESERVE_BYTES = 4_000_000;

    @TempDir
    Path directory;

    @Test
    void anIdleServerCompletesTheReserve() throws Exception {
        try (Member server = Member.standalone(Distribution.built(), directory);
                Client client = Client.connect(server)) {
            client.zk().create("/value", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            Path segment = onlySegment(server);
            Waiting.until(() -> Files.size(segment) > RESERVE_BYTES, () -> "the reserve in " + segment);
        }
    }

    private static Path onlySegment(Member server) throws IOException {
        try (Stream<Path> files = Files.list(server.data().resolve("version-2"))) {
            return files.filter(file -> file.getFileName().toString().startsWith("log."))
                    .findFirst()
                    .orElseThrow();
        }
    }
}
