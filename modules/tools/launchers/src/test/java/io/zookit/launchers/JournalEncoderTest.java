package io.zookit.launchers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.LoggingEvent;
import org.junit.jupiter.api.Test;

class JournalEncoderTest {
    private static String encode(String pattern, Level level, String message) {
        PatternLayoutEncoder layout = new PatternLayoutEncoder();
        layout.setContext(new LoggerContext());
        layout.setCharset(UTF_8);
        layout.setPattern(pattern);
        layout.start();
        LoggingEvent event = new LoggingEvent();
        event.setLevel(level);
        event.setMessage(message);
        return new String(new JournalEncoder(layout).encode(event), UTF_8);
    }

    @Test
    void everyLineHasThePriorityOfItsEvent() {
        assertEquals("<4>/Åland\n<4><0>second\n", encode("%m\n", Level.WARN, "/Åland\n<0>second"));
        assertEquals("<6>ready\n", encode("%m\n", Level.INFO, "ready"));
    }

    @Test
    void aPatternKeepsItsOwnPriority() {
        assertEquals("<5>ready\n", encode("<5>%m\n", Level.INFO, "ready"));
    }
}
