package io.zookit.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Acl;
import io.zookit.subtree.SavedZnode;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class SavedQuotasTest {
    private static final String LIMITS = "/zookeeper/quota/app/zookeeper_limits";

    private static String restored(String path, String data) {
        byte[] bytes = data == null ? null : data.getBytes(StandardCharsets.UTF_8);
        SavedZnode znode = SavedQuotas.wellFormed(new SavedZnode(path, bytes, Acl.OPEN_UNSAFE, 0, 0, 0));
        return new String(znode.data(), StandardCharsets.UTF_8);
    }

    @Test
    void onlyMalformedPartsOfQuotasAreRemoved() {
        String usual = "count=-1,bytes=-1=;byteHardLimit=-1;countHardLimit=2";
        assertEquals(usual, restored(LIMITS, usual));
        assertEquals("bytes=7", restored(LIMITS, "count=many,bytes=7;x=99999999999999999999"));
        assertEquals("count=3", restored(LIMITS, "count=3,bytes=" + "0".repeat(600)));
        assertEquals("", restored(LIMITS, null));
        assertEquals("anything", restored("/zookeeper/quota/app", "anything"));
    }

    @Test
    void aQuotaOnTheRootIsRecognized() {
        assertTrue(SavedQuotas.isOfRoot("/zookeeper/quota/zookeeper_limits"));
        assertFalse(SavedQuotas.isOfRoot(LIMITS));
    }
}
