package io.zookit.launchers;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.util.LevelToSyslogSeverity;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.encoder.EncoderBase;
import ch.qos.logback.core.spi.AppenderAttachable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;

/** Starts each line of a log event with its syslog priority, such as {@code <4>}, which systemd's journal parses and removes. */
final class JournalEncoder extends EncoderBase<ILoggingEvent> {
    private static final Pattern LINE_START = Pattern.compile("^", Pattern.MULTILINE | Pattern.UNIX_LINES);
    private static final Pattern PRIORITY = Pattern.compile("<[0-7]>");

    private final Encoder<ILoggingEvent> encoder;

    JournalEncoder(Encoder<ILoggingEvent> encoder) {
        this.encoder = encoder;
    }

    /** Wraps the encoder of each console appender that writes to the journal. */
    static void install(LoggerContext context) {
        String journal = System.getenv("JOURNAL_STREAM");
        if (journal != null) {
            context.getLoggerList().forEach(logger -> install(logger, journal));
        }
    }

    @SuppressWarnings("unchecked") // Nested appenders receive the events of their parent.
    private static void install(AppenderAttachable<ILoggingEvent> parent, String journal) {
        parent.iteratorForAppenders().forEachRemaining(appender -> {
            if (appender instanceof AppenderAttachable<?> nested) {
                install((AppenderAttachable<ILoggingEvent>) nested, journal);
            } else if (appender instanceof ConsoleAppender<ILoggingEvent> console
                    && console.isStarted()
                    && writesTo(console, journal)) {
                console.setEncoder(new JournalEncoder(console.getEncoder()));
            }
        });
    }

    /**
     * Returns whether an appender writes to the journal. The variable is also inherited by processes whose output is redirected, so it holds the
     * stream's device and inode.
     */
    private static boolean writesTo(ConsoleAppender<?> console, String journal) {
        try {
            Path stream = Path.of("/proc/self/fd", console.getTarget().equals("System.err") ? "2" : "1");
            Map<String, Object> file = Files.readAttributes(stream, "unix:dev,ino");
            return journal.equals(file.get("dev") + ":" + file.get("ino"));
        } catch (IOException | UnsupportedOperationException notLinux) {
            return false;
        }
    }

    @Override
    public byte[] encode(ILoggingEvent event) {
        byte[] bytes = encoder.encode(event);
        // This charset maps each byte to one character, and back.
        String text = new String(bytes, ISO_8859_1);
        String priority = "<" + LevelToSyslogSeverity.convert(event) + ">";
        return PRIORITY.matcher(text).lookingAt()
                ? bytes
                : LINE_START.matcher(text).replaceAll(priority).getBytes(ISO_8859_1);
    }

    @Override
    public byte[] headerBytes() {
        return encoder.headerBytes();
    }

    @Override
    public byte[] footerBytes() {
        return encoder.footerBytes();
    }
}
