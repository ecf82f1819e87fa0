package io.zookit.assembly.migration;

import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.ToolRun;
import io.zookit.assembly.fixture.Transcript;
import io.zookit.assembly.fixture.Waiting;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the transcripts of docs/operate/migrating-from-apache.md on one member of an Apache ZooKeeper ensemble. */
@Timeout(600)
class MigrationGuideIT {
    @TempDir
    Path directory = Path.of("");

    @Test
    void aMemberIsMigratedConvertedAndRolledBack() throws Exception {
        try (Ensemble ensemble = Ensemble.of(directory, Member.Kind.APACHE, Member.Kind.APACHE, Member.Kind.APACHE)) {
            // The paths are not ASCII, and ZooKeeper computes its digest in the default encoding.
            ensemble.started("-Dfile.encoding=UTF-8").startAll().filled("/app", 2);
            Transcript page =
                    new Transcript("docs/operate/migrating-from-apache.md", command -> shell(ensemble, command));
            page.run("--config-only", 0);
            ensemble.member(1).end();
            try {
                page.runThrough("start");
                Waiting.until(
                        () -> shell(ensemble, "zkServer.sh --config /etc/zookeeper status")
                                        .exitCode()
                                == 0,
                        () -> "Zookit serves");
                page.run("status", 0);
                page.run("stop", 0);
            } finally {
                shell(ensemble, "zkServer.sh --config /etc/zookeeper stop");
            }
            page.runThrough("--set-aside");
            ensemble.member(1).startAgain();
            ensemble.awaitAll();
            ensemble.assertConsistent("after the rollback");
            page.assertComplete();
        }
    }

    private ToolRun shell(Ensemble ensemble, String command) throws Exception {
        String local = command.replace(
                        "/etc/zookeeper",
                        ensemble.member(1).configuration().resolveSibling("").toString())
                .replace("zk1:2181,zk2:2181,zk3:2181", ensemble.connectString());
        return ToolRun.of(
                directory,
                Map.of(
                        "PATH",
                        Distribution.built().directory().resolve("bin") + ":" + System.getenv("PATH"),
                        "ZOO_LOG_DIR",
                        directory.resolve("logs").toString()),
                List.of("bash", "-euc", local));
    }
}
