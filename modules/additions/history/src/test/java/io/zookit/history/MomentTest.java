package io.zookit.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.zookit.spi.storage.HistoryException;
import java.time.Instant;
import java.time.ZoneOffset;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MomentTest {
    private static Moment parse(String text) {
        return Moment.parse(
                text,
                Instant.parse("2030-01-31T12:00:00Z"),
                ZoneOffset.ofHours(2),
                Moment.ofZxid(0x100000001L)::equals);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "0x1000004d2|zxid 0x1000004d2",
                "4294967297|zxid 0x100000001",
                "1896091200|2030-01-31T12:00:00Z",
                "1896091200250|2030-01-31T12:00:00.250Z",
                "@1896091200.5|2030-01-31T12:00:00.500Z",
                "mZxid = 0x5|zxid 0x5",
                "mtime = Wed Jan 30 14:05:01 CET 2030|2030-01-30T13:05:01Z",
                "Tue Jan  8 02:05:01 PM UTC 2030|2030-01-08T14:05:01Z",
                "Wed, 30 Jan 2030 14:05:01 +0100|2030-01-30T13:05:01Z",
                "Wed Jan 30 14:05:01 GMT+03:00 2030|2030-01-30T11:05:01Z",
                "10m|2030-01-31T11:50:00Z",
                "2d ago|2030-01-29T12:00:00Z",
                "10min|2030-01-31T11:50:00Z",
                "1h30m|2030-01-31T10:30:00Z",
                "1.5 hours ago|2030-01-31T10:30:00Z",
                "now|2030-01-31T12:00:00Z",
                "Jan 08 14:05:01|2030-01-08T12:05:01Z",
                "Dec  3 14:05:01.250000|2029-12-03T12:05:01.250Z",
                "Wed 2030-01-30 14:05:01 CET|2030-01-30T13:05:01Z",
                "2030-01-30T14:05:01+0100|2030-01-30T13:05:01Z",
                "13:05|2030-01-31T11:05:00Z",
                "2030-01-30|2030-01-29T22:00:00Z",
                "2030-01-30 14:05:01,250|2030-01-30T12:05:01.250Z",
                "2030-01-30T14:05Z|2030-01-30T14:05:00Z",
                "2030-01-30T14:05:00-05:00|2030-01-30T19:05:00Z"
            })
    void acceptedForms(String text, String expected) {
        assertEquals(expected, parse(text).toString());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "noon",
                "1h30",
                "10 months",
                "Wed Jan 30 14:05:01 CST 2030",
                "0x",
                "0xffffffffffffffff",
                "-5",
                "25:00",
                "2030-02-30",
                "1000004d2"
            })
    void invalidForms(String text) {
        assertEquals(
                HistoryException.Reason.INVALID,
                assertThrows(HistoryException.class, () -> parse(text)).reason());
    }
}
