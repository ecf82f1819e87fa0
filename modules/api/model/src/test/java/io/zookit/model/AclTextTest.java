package io.zookit.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.Security;
import java.util.Base64;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AclTextTest {
    @Test
    void theHashOfEveryAlgorithmIsAccepted() throws NoSuchAlgorithmException {
        for (String algorithm : Security.getAlgorithms("MessageDigest")) {
            String hash = Base64.getEncoder()
                    .encodeToString(MessageDigest.getInstance(algorithm).digest(new byte[1]));
            assertEquals(
                    new Id("digest", "ann:" + hash),
                    AclText.parse("digest:ann:" + hash + ":r").id(),
                    algorithm);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "secret",
                "s3cr3t!",
                "pass:word",
                "TwentyEightLettersOfPassword",
                "7RJfAeIvrl4zdj6sS2fXrQHDvHM",
                "7RJfAeIvrl4zdj6sS2fXrQHDvHM= "
            })
    void anEnteredDigestIdNeedsAHashAndAStoredOneDoesNot(String password) {
        String text = "digest:ann:" + password + ":cdrwa";
        String message = String.valueOf(assertThrows(IllegalArgumentException.class, () -> AclText.parse(text))
                .getMessage());
        assertTrue(message.contains("zkTool.sh digest"), message);
        assertFalse(message.contains(password), message);
        assertEquals(text, AclText.format(AclText.parseStored(text)));
    }

    @Test
    void aHiddenHashIsRefused() {
        String message =
                String.valueOf(assertThrows(IllegalArgumentException.class, () -> AclText.parse("digest:ann:x:r"))
                        .getMessage());
        assertTrue(message.contains("ADMIN"), message);
    }
}
