package io.zookit.cli.common;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.text.DateFormat;
import java.util.Locale;
import java.util.TimeZone;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimestampsTest {
    /** The expected texts are those of Java 17, in the styles of zkTxnLogToolkit.sh and of zkCleanup.sh. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            en    | 8/29/26, 12:40:00 PM UTC | Aug 29, 2026, 12:40:00 PM
            en-US | 8/29/26, 12:40:00 PM UTC | Aug 29, 2026, 12:40:00 PM
            de-DE | 29.08.26, 12:40:00 UTC   | 29.08.2026, 12:40:00
            """)
    void aLocalizedTimeKeepsItsColumns(String language, String inLog, String inCleanup) {
        assertEquals(inLog, localized(DateFormat.SHORT, DateFormat.LONG, language));
        assertEquals(inCleanup, localized(DateFormat.MEDIUM, DateFormat.MEDIUM, language));
    }

    private static String localized(int dateStyle, int timeStyle, String language) {
        DateFormat format = DateFormat.getDateTimeInstance(dateStyle, timeStyle, Locale.forLanguageTag(language));
        format.setTimeZone(TimeZone.getTimeZone("UTC"));
        return Timestamps.localized(format, 1_788_007_200_000L);
    }
}
