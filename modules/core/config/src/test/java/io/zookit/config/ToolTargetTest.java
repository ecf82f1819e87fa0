package io.zookit.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ToolTargetTest {
    @TempDir
    Path directory = Path.of("");

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "clientPort=2182 | false | localhost:2182 | localhost:2182",
                "clientPort=2182 clientPortAddress=::1 | false | [::1]:2182 | [::1]:2182",
                "clientPort=2182 secureClientPort=2282 | true | localhost:2282 | localhost:2282",
                "clientPort=2182 server.1=a:1:2 server.2=b:1:2 | false | localhost:2182 | a:2182,b:2182",
                "server.1=a:1:2;3 server.2=b:1:2;c:4 | false | localhost:3 | a:3,c:4",
                "server.2=b:1:2;3 server.3=c:1:2;4 | false | b:3 | b:3,c:4",
                "secureClientPort=3 server.1=a:1:2;3 server.2=b:1:2;4 | false | a:3 | a:3,b:4",
                "secureClientPort=5 server.1=a:1:2;3 server.2=b:1:2;3 | true | a:5 | a:5,b:5",
                "secureClientPort=5 server.1=a:1:3 server.2=b:1:3 | false | a:5 | a:5,b:5",
                "secureClientPort=5 server.1=127.0.0.1:1:3 server.2=127.0.0.2:2:4 | false | 127.0.0.1:5 | 127.0.0.1:5,127.0.0.2:5",
                "secureClientPort=5 server.1=127.0.0.1:1:3 server.2=127.0.0.1:2:4 | false | 127.0.0.1:5 | 127.0.0.1:5,127.0.0.1:6",
                "server.1=a:1:2;;5 server.2=b:1:2;;6 | false | a:5 | a:5,b:6"
            })
    void theFileGivesTheAddresses(String lines, boolean tls, String server, String all) throws IOException {
        Files.writeString(directory.resolve("myid"), "1");
        Path file = Files.writeString(
                directory.resolve("zoo.cfg"), "dataDir=" + directory + "\n" + lines.replace(' ', '\n'));

        ToolTarget target = ToolTarget.ofScripts(
                Map.of(ToolTarget.CONFIG_PROPERTY, file.toString(), "zookeeper.client.secure", "" + tls),
                Assertions::fail);

        assertEquals(List.of(server, all), List.of(target.server().toString(), target.allServers()));
    }

    @Test
    void aMissingFileMeansTheDefaultButAMissingDirectoryIsAnError() {
        assertEquals(
                "localhost:2181",
                ToolTarget.ofScripts(Map.of(ToolTarget.CONFIG_PROPERTY, directory + "/zoo.cfg"), Assertions::fail)
                        .allServers());
        assertThrows(
                IllegalArgumentException.class,
                () -> ToolTarget.ofScripts(
                        Map.of(ToolTarget.CONFIG_PROPERTY, directory + "/typo/zoo.cfg"), Assertions::fail));
    }
}
