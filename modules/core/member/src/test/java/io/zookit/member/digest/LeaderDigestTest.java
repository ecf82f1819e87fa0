package io.zookit.member.digest;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.member.MemberFixture;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.TxnCodec;
import org.junit.jupiter.api.Test;

/** What a learner applies is compared with the digest its leader has recorded. */
class LeaderDigestTest {
    private final MemberFixture fixture = new MemberFixture();

    private void applied(long zxid, long digestOfLeader) {
        JuteWriter record = new JuteWriter(64);
        TxnCodec.write(record, new TxnHeader(zxid, 1, zxid, 1), new Txn.CreateSession(500), digestOfLeader);
        fixture.forwarder.logged(zxid, record.toByteArray());
        fixture.apply.applyUpTo(zxid);
    }

    @Test
    void aTreeThatIsNotTheLeadersIsCounted() {
        long digest = fixture.state.tree().digest();
        applied(1, digest);
        assertEquals(0, fixture.member.digests.comparison().mismatches());
        applied(2, digest + 1);
        assertEquals(1, fixture.member.digests.comparison().mismatches());
    }
}
