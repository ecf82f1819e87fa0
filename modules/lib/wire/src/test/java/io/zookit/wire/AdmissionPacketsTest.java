package io.zookit.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.ByteBuffer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class AdmissionPacketsTest {
    static Stream<QuorumMessage> packets() {
        return Stream.of(
                new QuorumMessage.Challenge("", new AdmissionState(true, true), "", true),
                new QuorumMessage.Challenge("nonce", AdmissionState.NONE, AdmissionRefusal.UNLISTED.code(), false),
                new QuorumMessage.Proof("", new AdmissionState(true, false), ""),
                new QuorumMessage.Proof("a b", new AdmissionState(false, true), "server.1=a:1:2\nversion=0"));
    }

    private static QuorumMessage copy(QuorumMessage message) {
        JuteWriter writer = new JuteWriter(64);
        QuorumCodec.write(writer, message);
        return QuorumCodec.decode(ByteBuffer.wrap(writer.toByteArray()), 1 << 20);
    }

    @ParameterizedTest
    @MethodSource("packets")
    void aPacketIsReadAsItWasWritten(QuorumMessage packet) {
        assertEquals(packet, copy(packet));
    }

    @Test
    void aHugeProofIsRefused() {
        QuorumMessage huge = new QuorumMessage.Proof(" ".repeat(1 << 18), AdmissionState.NONE, "");

        assertThrows(WireFormatException.class, () -> copy(huge));
    }
}
