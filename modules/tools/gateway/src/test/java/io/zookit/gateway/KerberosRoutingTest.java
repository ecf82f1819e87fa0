package io.zookit.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.model.OpCode;
import io.zookit.wire.Endpoint;
import io.zookit.wire.JuteWriter;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class KerberosRoutingTest {
    private final MemberTable table = new MemberTable();

    KerberosRoutingTest() {
        table.update(Stream.of("zk1.test", "ZK11.test", "k1.test")
                .map(host -> new MemberMonitor.Report(
                        host,
                        new Endpoint(host, 1),
                        InetSocketAddress.createUnresolved(host, 1),
                        true,
                        false,
                        false,
                        ""))
                .toList());
    }

    @Test
    void aLoginGoesToTheMemberThatItsPrincipalNames() {
        assertEquals(Optional.of("zk1.test"), target(OpCode.SASL, "zk1.test"));
        assertEquals(Optional.of("ZK11.test"), target(OpCode.SASL, "zk11.test"));
    }

    @Test
    void otherPrincipalsAndRequestsStay() {
        assertEquals(Optional.empty(), target(OpCode.SASL, "gateway"));
        assertEquals(Optional.empty(), target(OpCode.SET_DATA, "zk1.test"));
    }

    private Optional<String> target(OpCode code, String host) {
        String token = "\140 header \033\011zookeeper\033" + (char) host.length() + host + " encrypted";
        JuteWriter writer = new JuteWriter(64);
        int frame = writer.beginFrame();
        writer.writeInt(1);
        writer.writeInt(code.code());
        writer.writeBuffer(token.getBytes(StandardCharsets.ISO_8859_1));
        writer.endFrame(frame);
        return KerberosRouting.target(writer.toByteArray(), table.all())
                .map(member -> member.report().name());
    }
}
