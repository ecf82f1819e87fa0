package io.zookit.benchmarks;

import com.sun.management.ThreadMXBean;
import com.sun.tools.attach.AttachNotSupportedException;
import com.sun.tools.attach.VirtualMachine;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;

/** Reads the bytes that other local JVMs have allocated on their heaps. It starts their local JMX agents. */
final class AllocatedBytes {
    /** The threads that serve this measurement. */
    private static final Pattern AGENT_THREAD = Pattern.compile("RMI .*|JMX .*|Attach Listener");

    private AllocatedBytes() {}

    /** Returns the total for the live threads of all processes. */
    static long total(List<Long> processes) throws IOException {
        long bytes = 0;
        for (long process : processes) {
            bytes += of(process);
        }
        return bytes;
    }

    @SuppressWarnings("BanJNDI") // The agent is that of a local process which this program has started.
    private static long of(long process) throws IOException {
        try (JMXConnector connector = JMXConnectorFactory.connect(agent(process))) {
            ThreadMXBean threads = ManagementFactory.newPlatformMXBeanProxy(
                    connector.getMBeanServerConnection(), ManagementFactory.THREAD_MXBEAN_NAME, ThreadMXBean.class);
            long[] ids = Stream.of(threads.getThreadInfo(threads.getAllThreadIds()))
                    .filter(thread -> thread != null
                            && !AGENT_THREAD.matcher(thread.getThreadName()).matches())
                    .mapToLong(ThreadInfo::getThreadId)
                    .toArray();
            // A thread that has just ended reports -1.
            return LongStream.of(threads.getThreadAllocatedBytes(ids))
                    .filter(bytes -> bytes > 0)
                    .sum();
        }
    }

    private static JMXServiceURL agent(long process) throws IOException {
        try {
            VirtualMachine machine = VirtualMachine.attach(Long.toString(process));
            try {
                return new JMXServiceURL(machine.startLocalManagementAgent());
            } finally {
                machine.detach();
            }
        } catch (AttachNotSupportedException refused) {
            throw new IOException("cannot attach to process " + process, refused);
        }
    }
}
