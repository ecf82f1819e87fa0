package io.zookit.memberstatus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.memberstatus.MemberStatus.Role;
import io.zookit.wire.JoinFailure;
import io.zookit.wire.WaitReason;
import java.util.List;
import org.junit.jupiter.api.Test;

class MemberStatusTest {
    /** Every key, with the text that released versions read. */
    private static final String COMPLETE = """
            state=leaderless
            role=read-only
            id=2
            epoch=3
            version=3.9.6-zookit-2
            commit=abc
            storage=mapdb
            instance=1f
            relay=true
            relay_watch_check=true
            reconfig_enabled=false
            autocreate=true
            shadow=false
            clients=4
            log_stall_millis=5
            draining=false
            transfer=pending
            session_passwords=secret
            zxid=6
            logged_zxid=7
            readable_zxid=8
            znodes=9
            fork=standalone
            former_id=10
            digest=mismatch
            unconfirmed=true
            integrity=at_risk
            repair_obstacle=no space
            wait_reason=cannot_join
            wait_diagnosis=No quorum
            join_failure=connection_closed
            member_ids=1,2,3:observer,version=100000002
            previous_member_ids=1,2,group.1=1:2,weight.1=0,weight.2=1,version=0
            alarms=disk_low,certificate_problem,plugin_warning,plugin_not_ready,settings_differ,newer
            certificate_problem=true
            peer.1.undersized=true
            peer.3.digest_majority=true
            client_revocations=1,ab
            quorum_revocations=2,cd
            config.server.1=zk1:2888:3888:participant;0.0.0.0:2181
            config.server.2=zk2:2888:3888:observer
            config.version=100000002
            heap_headroom_bytes=11
            heap_limit_bytes=12
            disk_headroom_bytes=13
            history_seconds=14
            certificate_seconds=15
            quorum_certificate_seconds=16
            renewal_seconds=17
            plugin.storage.mapdb=1.0
            plugin_warnings=old keys
            readiness_failures=no directory
            console_https_address=0.0.0.0:8443
            differing_settings=skipACL (server 1)
            leader=1
            peer.1.connected=false
            peer.1.address=zk1:2181
            peer.1.secure_address=zk1:2281
            election.0=18,19,20,won,a start, with a comma
            election.1=21,running,a timeout
            previous_config.server.1=old:2888:3888:participant
            previous_config.version=0
            """;

    @Test
    void everyKeyIsDecodedAndEncodedAgain() {
        MemberStatus parsed = MemberStatus.parse(COMPLETE).orElseThrow();
        assertEquals(COMPLETE, parsed.format());
        assertEquals(Role.READ_ONLY, parsed.role());
        assertEquals(7, parsed.data().loggedZxid());
        assertEquals(12, parsed.details().heapLimitBytes());
        assertTrue(parsed.waitsFor(WaitReason.CANNOT_JOIN));
    }

    @Test
    void withoutItsDetailsAStatusHasItsAlarmsAndNoAddress() {
        String text = MemberStatus.parse(COMPLETE.replace("disk_low,", ""))
                .orElseThrow()
                .withoutDetails()
                .format();
        assertTrue(text.contains("alarms=disk_low,") && text.contains("member_ids=1,2,3:observer"), text);
        for (String hidden : List.of("zk1", "old", "8443", "bytes", "seconds", "election", "skipACL", "directory")) {
            assertFalse(text.contains(hidden), hidden);
        }
    }

    @Test
    void theJoinFailureOfAnEarlierReleaseFollowsFromItsDiagnosis() {
        String text =
                "state=leaderless\nwait_reason=cannot_join\nwait_diagnosis=the leader, server 2, is unreachable\n";
        assertEquals(
                JoinFailure.LEADER_UNREACHABLE,
                MemberStatus.parse(text).orElseThrow().waiting().joinFailure());
        assertNull(
                MemberStatus.parse(text + "instance=1").orElseThrow().waiting().joinFailure());
    }

    @Test
    void aValueOfANewerReleaseIsUnknownButShown() {
        MemberStatus parsed = MemberStatus.parse(
                        "state=leaderless\nwait_reason=other\nzxid=x\nnew_key=1\npeer.x.address=a:1\n")
                .orElseThrow();
        assertNull(parsed.waitReason());
        assertNull(parsed.data().zxid());
        assertEquals("other", parsed.waiting().code());
    }
}
