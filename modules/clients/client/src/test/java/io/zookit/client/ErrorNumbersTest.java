package io.zookit.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.model.ErrorCode;
import org.junit.jupiter.api.Test;

class ErrorNumbersTest {
    @Test
    void aRefusalIsAnApiErrorUnderBothOfItsNumbers() {
        assertEquals(ErrorCode.API_ERROR, ClientSession.codeOf(-100));
        assertEquals(ErrorCode.API_ERROR, ClientSession.codeOf(-7));
    }

    @Test
    void otherNumbersKeepTheirCodeOrAreASystemError() {
        assertEquals(ErrorCode.NO_NODE, ClientSession.codeOf(-101));
        assertEquals(ErrorCode.SYSTEM_ERROR, ClientSession.codeOf(-999));
    }
}
