package io.zookit.pipeline.member.digest;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.pipeline.member.MemberFixture;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.TxnCodec;
import org.junit.jupiter.api.Test;

/** A learner compares its tree with the digest that the leader has logged. */
class LeaderDigestTest {
    private final MemberFixture fixture = new MemberFixture();

    private void applied(long zxid, long digestOfLeader) {
        JuteWriter record = new JuteWriter(64);
        TxnCodec.write(record, new TxnHeader(zxid, 1, zxid, 1), new Txn.CreateSession(500), digestOfLeader);
        fixture.forwarder.logged(zxid, record.toByteArray());
        fixture.apply.applyUpTo(zxid);
    }

    @Test
    void aDigestMismatchIsCounted() {
        long digest = fixture.state.tree().digest();
        applied(1, digest);
        assertEquals(0L, metric("digest_mismatches_count"));
        applied(2, digest + 1);
        assertEquals(1L, metric("digest_mismatches_count"));
        assertEquals(1L, metric("digest_differs"));

        applied(3, digest);
        assertEquals(1L, metric("digest_mismatches_count"));
        assertEquals(0L, metric("digest_differs"));
    }

    private Number metric(String name) {
        return fixture.server.metrics().measure().number(name);
    }
}
