package io.zookit.launchers;

import ch.qos.logback.classic.pattern.Abbreviator;
import ch.qos.logback.classic.pattern.TargetLengthBasedClassNameAbbreviator;
import ch.qos.logback.classic.pattern.ThrowableProxyConverter;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.CoreConstants;
import ch.qos.logback.core.LayoutBase;
import ch.qos.logback.core.util.CachingDateFormatter;

/**
 * Formats a log line like the pattern in {@code conf/logback.xml}: {@code
 * %d{ISO8601} [myid:%X{myid}] - %-5p [%t:%C{1}@%L] - %m%n}.
 */
final class LineLayout extends LayoutBase<ILoggingEvent> {
    private static final int USUAL_LENGTH = 160;
    private static final int LEVEL_WIDTH = 5;

    private final CachingDateFormatter time = new CachingDateFormatter(CoreConstants.ISO8601_PATTERN);
    private final Abbreviator classNames = new TargetLengthBasedClassNameAbbreviator(1);

    @Override
    public String doLayout(ILoggingEvent event) {
        String level = event.getLevel().toString();
        StackTraceElement[] callers = event.getCallerData();
        StringBuilder line = new StringBuilder(USUAL_LENGTH)
                .append(time.format(event.getTimeStamp()))
                .append(" [myid:")
                .append(event.getMDCPropertyMap().getOrDefault(ServerIdContext.KEY, ""))
                .append("] - ")
                .append(level)
                .append(" ".repeat(Math.max(0, LEVEL_WIDTH - level.length())))
                .append(" [")
                .append(event.getThreadName())
                .append(':')
                .append(callers.length == 0 ? "?" : classNames.abbreviate(callers[0].getClassName()))
                .append('@')
                .append(callers.length == 0 ? "?" : Integer.toString(callers[0].getLineNumber()))
                .append("] - ")
                .append(event.getFormattedMessage())
                .append(System.lineSeparator());
        if (event.getThrowableProxy() != null) {
            ThrowableProxyConverter trace = new ThrowableProxyConverter();
            trace.setContext(getContext());
            trace.start();
            line.append(trace.convert(event));
        }
        return line.toString();
    }
}
