package io.zookit.transport.netty;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class QuietEventLoopTest {
    private final MultiThreadIoEventLoopGroup group =
            QuietEventLoop.group(1, Executors.defaultThreadFactory(), NioIoHandler.newFactory());
    private final QuietEventLoop loop = (QuietEventLoop) group.next();

    @AfterEach
    void stop() throws InterruptedException {
        group.shutdownGracefully(0, 10, TimeUnit.SECONDS).sync();
    }

    @Test
    void waitsForAMinuteWhileNothingIsScheduled() throws Exception {
        long minute = TimeUnit.MINUTES.toNanos(1);
        long before = loop.ticker().nanoTime();

        assertEquals(
                minute, loop.submit(() -> loop.delayNanos(System.nanoTime())).get());
        assertTrue(loop.submit(() -> loop.deadlineNanos()).get() >= before + minute);
    }

    @Test
    void waitsOnlyUntilTheNextScheduledTask() throws Exception {
        long delay = TimeUnit.SECONDS.toNanos(30);
        var check = loop.submit(() -> {
            var unused = loop.schedule(() -> {}, delay, TimeUnit.NANOSECONDS);

            assertTrue(loop.delayNanos(System.nanoTime()) <= delay);
            assertTrue(loop.deadlineNanos() <= loop.ticker().nanoTime() + delay);
        });
        check.get();
    }
}
