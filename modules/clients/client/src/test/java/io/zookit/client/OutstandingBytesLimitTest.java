package io.zookit.client;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class OutstandingBytesLimitTest {
    private final OutstandingBytesLimit bytesLimit = new OutstandingBytesLimit(1_000);

    @Test
    void requestsAreAdmittedUpToTheLimitAndAgainAfterAResponse() {
        assertTrue(bytesLimit.take(300));
        assertTrue(bytesLimit.take(300), "what a request takes beside its body counts too");
        assertFalse(bytesLimit.take(0));
        bytesLimit.release(300);
        assertTrue(bytesLimit.take(300));
        assertFalse(bytesLimit.take(0), "what was refused has taken nothing, and what was given back is taken");
    }

    @Test
    void requestLargerThanTheLimitIsSentAlone() {
        assertTrue(bytesLimit.take(5_000));
        assertFalse(bytesLimit.take(0));
        bytesLimit.release(5_000);
        assertTrue(bytesLimit.take(0));
        assertFalse(bytesLimit.take(5_000));
    }
}
