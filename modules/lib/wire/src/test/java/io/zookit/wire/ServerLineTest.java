package io.zookit.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ServerLineTest {
    @Test
    void clientAddressesUseTheMembersHostForAWildcard() {
        ServerLine line = ServerLine.parse("server.4=[fd00::4]:2888:3888|zk4:2888:3888:observer;0.0.0.0:2181;2281");
        assertEquals(Optional.of(new Endpoint("fd00::4", 2181)), line.clientAddress());
        assertEquals(Optional.of(new Endpoint("fd00::4", 2281)), line.secureClientAddress());
        assertEquals(line, ServerLine.parse(line.toString()));
    }

    @ParameterizedTest
    @CsvSource({
        "a:1:2:observer|b:1:2, a:1:2|b:1:2:observer",
        "a : 1 : 2 ; 3, a:1:2:participant;0.0.0.0:3",
        "a:1:2;;4, a:1:2:participant;;0.0.0.0:4",
        "a:1:2;fd00::1:3, a:1:2:participant;[fd00::1]:3"
    })
    void linesAreWrittenInTheStandardForm(String value, String standard) {
        assertEquals("server.1=" + standard, ServerLine.parse(1, value).toString());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "4",
                "4=",
                "4=;",
                "4=|",
                "4=zk4:2888",
                "4=zk4:2888:99999",
                "x=zk4:1:2",
                "4=zk4:1:2;3,5=zk5:1:2"
            })
    void invalidLinesAreRejected(String text) {
        assertThrows(MembershipFormatException.class, () -> ServerLine.parse("server." + text));
    }
}
