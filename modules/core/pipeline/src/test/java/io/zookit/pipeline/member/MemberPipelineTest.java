package io.zookit.pipeline.member;

import static org.junit.jupiter.api.Assertions.assertThrows;

import io.zookit.spi.consensus.ReplicaEvent;
import org.junit.jupiter.api.Test;

class MemberPipelineTest {
    @Test
    void aStoppedConsensusIsAFatalError() {
        MemberFixture fixture = new MemberFixture();

        // The fixture throws the fatal errors that it receives.
        assertThrows(AssertionError.class, () -> fixture.member.replica().handle(new ReplicaEvent.Stopped("a test")));
    }
}
