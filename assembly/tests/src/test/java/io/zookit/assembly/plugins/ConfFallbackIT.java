package io.zookit.assembly.plugins;

import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Maven;
import io.zookit.assembly.fixture.ToolRun;
import io.zookit.ports.Ports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks which {@code conf/policy.txt} a plugin reads if neither {@code zoo.cfg} nor the working directory is in the installation. */
class ConfFallbackIT {
    @Test
    void theWorkingDirectoryTakesPrecedenceOverTheInstallation(@TempDir Path directory) throws Exception {
        Distribution kit = Distribution.built().copyTo(directory.resolve("my zookit"));
        Distribution.copy(
                Maven.optionalPlugin("authorization-file"), kit.plugins().resolve("authorization-file"));
        Path installed = Files.writeString(kit.directory().resolve("conf/policy.txt"), "/ r world:anyone\n");
        Files.write(
                directory.resolve("zoo.cfg"),
                List.of(
                        "dataDir=" + directory.resolve("data"),
                        "clientPort=" + Ports.free(),
                        "admin.enableServer=false",
                        "plugin.authorization=file",
                        "authorization.file.location=conf/policy.txt"));
        Path own = Files.createDirectory(directory.resolve("conf")).resolve("policy.txt");
        check(kit, directory).expect(0, "using the installation's file");

        Files.writeString(own, "no rule\n");
        check(kit, directory).expect(2, "conf/policy.txt, line 1");

        Files.delete(own);
        Files.createSymbolicLink(own, directory.resolve("unmounted"));
        check(kit, directory).expect(2, "NoSuchFileException: conf/policy.txt");

        Files.delete(own);
        Files.delete(installed);
        check(kit, directory).expect(2, "NoSuchFileException: conf/policy.txt");
    }

    private static ToolRun check(Distribution kit, Path directory) throws Exception {
        return ToolRun.tool(kit, directory, Map.of(), "check-config", "./zoo.cfg");
    }
}
