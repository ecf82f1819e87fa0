package io.zookit.health;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.memberstatus.MemberStatus;
import io.zookit.wire.ServerLine;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConsoleUrlTest {
    @ParameterizedTest
    @CsvSource({
        "zk1, 10.0.0.1:8080, , http://10.0.0.1:8080/console",
        "zk1, , zk1.test:8443, https://zk1.test:8443/console",
        "zk1, 0.0.0.0:8080, , http://zk1:8080/console",
        "fd00::1, [::]:8080, , http://[fd00::1]:8080/console",
        "localhost, 127.0.0.1:8081, , http://127.0.0.1:8081/console",
        "zk1, 127.0.0.1:8080, , ",
        "0.0.0.0, 0.0.0.0:8080, , ",
        "zk1, zk1@other/x:8080, , ",
        "zk1, zk1:0, , ",
        "zk1, , , ",
        ", 10.0.0.1:8080, , "
    })
    void aMemberHasAUrlOnlyIfItsHostIsKnown(String host, String http, String https, String expected) {
        MemberStatus report = new MembResponse()
                .set("state", "serving")
                .set("console_http_address", http)
                .set("console_https_address", https)
                .build();
        ServerLine line = host == null
                ? null
                : new ServerLine(1, List.of(new ServerLine.Address(host, 2888, 3888)), true, "", "");
        assertEquals(Optional.ofNullable(expected), ConsoleUrl.of(report, line));
    }
}
