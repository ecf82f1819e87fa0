package io.zookit.transport.netty;

import io.netty.channel.IoEventLoop;
import io.netty.channel.IoEventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SingleThreadIoEventLoop;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/**
 * An event loop that wakes once per minute while no task is scheduled. Netty's own wakes every second, although I/O,
 * new tasks and shutdown all end the wait by themselves.
 */
final class QuietEventLoop extends SingleThreadIoEventLoop {
    /** Finite, because Netty needs a timeout to detect an NIO selector that spins. */
    private static final long IDLE_NANOS = TimeUnit.MINUTES.toNanos(1);

    private QuietEventLoop(IoEventLoopGroup parent, Executor executor, IoHandlerFactory polling) {
        super(parent, executor, polling);
    }

    /** Creates a group of such loops. */
    static MultiThreadIoEventLoopGroup group(int size, ThreadFactory threads, IoHandlerFactory polling) {
        return new MultiThreadIoEventLoopGroup(size, threads, polling) {
            @Override
            protected IoEventLoop newChild(Executor executor, IoHandlerFactory factory, Object... unused) {
                return new QuietEventLoop(this, executor, factory);
            }
        };
    }

    @Override
    protected long delayNanos(long currentTimeNanos) {
        return isNothingScheduled() ? IDLE_NANOS : super.delayNanos(currentTimeNanos);
    }

    @Override
    protected long deadlineNanos() {
        return isNothingScheduled() ? ticker().nanoTime() + IDLE_NANOS : super.deadlineNanos();
    }

    private boolean isNothingScheduled() {
        return nextScheduledTaskDeadlineNanos() == -1;
    }
}
