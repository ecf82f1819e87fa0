package io.zookit.consensus.zab;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.wire.ServerLine;
import io.zookit.zab.membership.Membership;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TlsOnlyGuardTest {
    @TempDir
    private Path directory;

    private static Membership members(String clients) {
        return Membership.parse("server.1=a:1:2" + clients + "\nserver.2=b:1:2;2181");
    }

    @ParameterizedTest
    @CsvSource({
        "secureClientPort=2281, ;2281, ;2181, true",
        "secureClientPort=2281, '', ;2181, true",
        "'', ;;2281, ;2181;2281, true",
        "'', ;;2281, ;2281, true",
        "secureClientPort=2281, '', ;2281, false",
        "'', ;;2281, ;;2282, false",
        "secureClientPort=2281, ;2181, ;2182, false",
        "secureClientPort=2281 clientPort=2181, '', ;2181, false",
        "secureClientPort=0, '', ;2181, false"
    })
    void onlyAServerWithTlsOnlyKeepsItsClientPorts(String keys, String configured, String next, boolean kept)
            throws IOException {
        Path file = Files.writeString(directory.resolve("zoo.cfg"), keys.replace(' ', '\n'));
        TlsOnlyGuard guard = new TlsOnlyGuard(
                new MembershipFiles(file).keysAtStartup(), ServerLine.parse("server.1=a:1:2" + configured));
        Membership active = members(next).withVersion(7);
        assertEquals(kept ? members(configured).withVersion(0) : active, guard.toWrite(active));
    }
}
