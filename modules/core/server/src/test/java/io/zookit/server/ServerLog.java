package io.zookit.server;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/** Captures the log of the servers in this process, from its creation on. */
final class ServerLog extends AppenderBase<ILoggingEvent> implements AutoCloseable {
    private final Logger logger = (Logger) LoggerFactory.getLogger(ZookitServer.class);
    private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();

    ServerLog() {
        start();
        logger.addAppender(this);
    }

    @Override
    protected void append(ILoggingEvent event) {
        lines.add(event.getFormattedMessage());
    }

    /** Waits for a line that contains all these parts, and removes it. The other lines keep their order. */
    String await(String... parts) throws InterruptedException {
        List<String> others = new ArrayList<>();
        String line = lines.take();
        while (!Stream.of(parts).allMatch(line::contains)) {
            others.add(line);
            line = lines.take();
        }
        lines.addAll(others);
        return line;
    }

    @Override
    public void close() {
        logger.detachAppender(this);
    }
}
