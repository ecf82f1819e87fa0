package io.zookit.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.model.ErrorCode;
import org.junit.jupiter.api.Test;

class ErrorNumbersTest {
    @Test
    void aRefusalThatAnApacheMemberPassesOnIsAnOperationTimeout() {
        assertEquals(ErrorCode.OPERATION_TIMEOUT, ClientSession.codeOf(-100));
    }

    @Test
    void otherNumbersKeepTheirCodeOrAreASystemError() {
        assertEquals(ErrorCode.NO_NODE, ClientSession.codeOf(-101));
        assertEquals(ErrorCode.SYSTEM_ERROR, ClientSession.codeOf(-999));
    }
}
