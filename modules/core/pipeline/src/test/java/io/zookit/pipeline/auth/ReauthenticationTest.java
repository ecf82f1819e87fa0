package io.zookit.pipeline.auth;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import org.junit.jupiter.api.Test;

class ReauthenticationTest {
    @Test
    void onlyTheLatestConditionsAreKeptAndEachIsReportedOnce() {
        for (int later : new int[] {AuthInfo.CONDITIONS_MAX - 1, AuthInfo.CONDITIONS_MAX}) {
            AuthInfo info = new AuthInfo(List.of(), List.of());
            info.reauthenticateWhen(() -> true);
            for (int i = 0; i < later; i++) {
                info.reauthenticateWhen(() -> false);
            }
            assertEquals(later < AuthInfo.CONDITIONS_MAX, info.takeReauthentication());
            assertFalse(info.takeReauthentication());
        }
    }
}
