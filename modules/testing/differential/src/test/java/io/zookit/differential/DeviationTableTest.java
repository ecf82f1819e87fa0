package io.zookit.differential;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DeviationTableTest {
    private static final Pattern ROW = Pattern.compile("<!-- ([a-z-]+) -->");

    /** The deviations for malformed requests, and for values that only Zookit accepts. No working installation meets them. */
    private static final List<String> UNLISTED = List.of(
            Deviation.INTERNAL_OPERATIONS.id(),
            Deviation.UNREADABLE_WRITE_HAS_A_ZXID.id(),
            Deviation.NULL_IN_ACL_IS_INVALID.id(),
            Deviation.ERROR_REPLY_HAS_NO_BODY.id(),
            Deviation.NULL_PATH_IS_NOT_WATCHED.id(),
            Deviation.NULL_CREDENTIALS_ARE_EMPTY.id(),
            Deviation.SASL_WITHOUT_TOKEN_IS_ANSWERED.id(),
            SettingDeviation.MORE_WORDS_FOR_SWITCHES.id(),
            SettingDeviation.PURGE_INTERVAL_WITH_UNIT.id(),
            FileDeviation.SEVERAL_ADDRESSES.id(),
            FileDeviation.BLANKS_BEHIND_SERVER_LINES.id());

    @Test
    void theManualNamesExactlyTheAllowedDeviationsThatUsersCanMeet() throws IOException {
        Path root = Path.of("").toAbsolutePath();
        while (!Files.isDirectory(root.resolve("docs"))) {
            root = root.getParent();
        }
        String table = Files.readString(root.resolve("docs/reference/compatibility.md"));
        List<String> rows =
                ROW.matcher(table).results().map(row -> row.group(1)).sorted().toList();
        List<String> allowed = Stream.of(
                        Arrays.stream(Deviation.values()).map(Deviation::id),
                        Arrays.stream(SettingDeviation.values()).map(SettingDeviation::id),
                        Arrays.stream(FileDeviation.values()).map(FileDeviation::id))
                .flatMap(ids -> ids)
                .filter(id -> !UNLISTED.contains(id))
                .sorted()
                .toList();
        assertEquals(allowed, rows);
    }
}
