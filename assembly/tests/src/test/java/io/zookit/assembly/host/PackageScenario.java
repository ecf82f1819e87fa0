package io.zookit.assembly.host;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Maven;
import io.zookit.assembly.fixture.ToolRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.function.Executable;

/**
 * Runs steps in a guest that has the Debian package in {@code /share/current.deb}. A step is a script that may use {@code functions.sh},
 * and fails with its first failed command. Because a guest is slow, the later steps still run, and {@link #close} reports all failures.
 */
final class PackageScenario implements AutoCloseable {
    static final String MIGRATION = "docs/operate/migrating-from-apache.md";

    private static final Pattern BLOCK = Pattern.compile("```sh\n(.*?)```", Pattern.DOTALL);

    private final Guest guest;
    private final List<Executable> failures = new ArrayList<>();

    PackageScenario(Path directory, Path... disks) throws Exception {
        Path built =
                Maven.source().resolve("assembly/target/zookit_" + System.getProperty("zookit.version") + "_all.deb");
        assumeTrue(Files.exists(built), "the Debian package is built only with -Ppackages");
        Path share = directory.resolve("share");
        Distribution.copy(Maven.source().resolve("assembly/tests/src/test/host"), share);
        Files.copy(Maven.source().resolve("deploy/debian/zoo.cfg"), share.resolve("zoo.cfg"));
        Files.copy(built, share.resolve("current.deb"));
        guest = Guest.boot(directory, disks);
        step("prepare the guest", """
                echo 'APT::Get::Assume-Yes "true";' > /etc/apt/apt.conf.d/yes
                echo "DefaultEnvironment=JVMFLAGS=$JVMFLAGS" >> /etc/systemd/system.conf
                systemctl daemon-reload
                """);
    }

    /** Returns the first block of commands in a page that contains a text. */
    static String manual(String page, String text) throws IOException {
        return BLOCK.matcher(Files.readString(Maven.source().resolve(page)))
                .results()
                .map(block -> block.group(1))
                .filter(block -> block.contains(text))
                .findFirst()
                .orElseThrow(() -> new AssertionError(page + " has no block with " + text));
    }

    Guest guest() {
        return guest;
    }

    /** Runs a script, which must succeed and print each of the texts. */
    void step(String name, String script, String... texts) throws Exception {
        ToolRun run = guest.attempt("source /share/functions.sh; set -x\n" + script);
        if (run.exitCode() != 0 || !Stream.of(texts).allMatch(run.text()::contains)) {
            String journal = guest.run("journalctl --lines 40 --output cat");
            failures.add(() -> fail(name + ": exit code " + run.exitCode() + ", expected " + List.of(texts) + "\n"
                    + run.text() + "\n" + journal));
        }
    }

    @Override
    public void close() {
        guest.close();
        assertAll(failures);
    }
}
