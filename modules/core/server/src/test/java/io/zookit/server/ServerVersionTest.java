package io.zookit.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Properties;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServerVersionTest {
    @ParameterizedTest
    @CsvSource({
        "0a1b2c3, 0a1b2c3",
        "0a1b2c3-dirty, 0a1b2c3-dirty",
        "$Format:%H$, unknown",
        "${built.commit}, unknown",
        "'', unknown"
    })
    void onlyARecordedCommitIsReported(String recorded, String reported) {
        Properties properties = new Properties();
        properties.setProperty("commit", recorded);
        assertEquals("Built from commit " + reported, ServerVersion.revision(properties));
    }
}
