package io.zookit.cli.monitor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.health.EnsembleStatus.Member;
import io.zookit.memberstatus.CertificateFault;
import io.zookit.memberstatus.MemberState;
import io.zookit.memberstatus.MemberStatus;
import java.util.List;
import org.junit.jupiter.api.Test;

class PluginMatrixTest {
    private static Member member(long id, String lines) {
        MemberStatus report = MemberStatus.parse("state=serving\n" + lines).orElseThrow();
        return new Member(
                id, null, MemberState.SERVING, null, CertificateFault.NONE, true, false, true, null, false, report);
    }

    @Test
    void anAbsentPluginDiffersFromAMemberThatReportsNothing() {
        List<Member> members = List.of(
                member(1, "plugin.storage.mapdb=1.3.0\nplugin.auth.token=1.0-a=b,c"),
                member(2, "plugin.storage.mapdb="),
                member(3, "plugin_warnings=none"));
        assertEquals("""
                KIND     PLUGIN  SERVER 1   SERVER 2  SERVER 3
                auth     token   1.0-a=b,c  -         ?
                storage  mapdb   1.3.0      loaded    ?
                No plugins were reported by server 3.
                """.lines().toList(), PluginMatrix.lines(members));
        assertEquals(List.of("No plugins were reported by server 3."), PluginMatrix.lines(members.subList(2, 3)));
    }

    @Test
    void aMemberCannotControlTheTerminal() {
        List<Member> members = List.of(member(1, "plugin.auth.a=1\u001b[2J\u009b\nplugin.auth.b\u001b[2J=1"));
        assertEquals(List.of("KIND  PLUGIN  SERVER 1", "auth  a       1?[2J?"), PluginMatrix.lines(members));
    }
}
