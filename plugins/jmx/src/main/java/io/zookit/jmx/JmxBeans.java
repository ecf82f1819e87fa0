package io.zookit.jmx;

import io.zookit.spi.ServerClock;
import io.zookit.spi.metrics.MetricsExporter;
import io.zookit.spi.metrics.ServerBusyException;
import io.zookit.spi.metrics.WatchedServer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ThreadFactory;
import java.util.function.Supplier;
import javax.management.InstanceAlreadyExistsException;
import javax.management.InstanceNotFoundException;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the registered beans up to date as roles and connections change. A background thread polls the server's change
 * count, and queries the server after a change. It registers nothing until the server has started, so that JMX does not delay startup.
 */
final class JmxBeans implements MetricsExporter {
    private static final Logger LOG = LoggerFactory.getLogger(JmxBeans.class);
    private static final long REFRESH_MILLIS = 5_000;
    private static final long START_MILLIS = 1_000;
    /** The maximum number of servers in one process that get a metrics bean. */
    private static final int SERVERS_MAX = 1_000;

    /** The first update after a change may read a connection list that was cached before it. */
    private static final int UPDATES_PER_CHANGE = 2;

    private final boolean enabled;
    private final int connectionsMax;
    private final Supplier<MBeanServer> beanServer;
    private final ServerClock clock;
    private final ThreadFactory threads;
    private final Map<String, ObjectName> registered = new LinkedHashMap<>();
    private @Nullable BeanTree tree;
    private @Nullable ObjectName metrics;
    private OptionalLong changeCount = OptionalLong.empty();
    private int pendingUpdates;
    private volatile @Nullable Thread thread;
    private volatile boolean closed;

    JmxBeans(
            boolean enabled,
            int connectionsMax,
            Supplier<MBeanServer> beanServer,
            ServerClock clock,
            ThreadFactory threads) {
        this.enabled = enabled;
        this.connectionsMax = connectionsMax;
        this.beanServer = beanServer;
        this.clock = clock;
        this.threads = threads;
    }

    @Override
    public void start(WatchedServer server) {
        if (enabled) {
            synchronized (this) {
                tree = new BeanTree(server, new Connections(server, clock, connectionsMax));
            }
            Thread poller = threads.newThread(() -> pollUntilClosed(server));
            thread = poller;
            poller.start();
        }
    }

    private synchronized void pollUntilClosed(WatchedServer server) {
        try {
            while (!closed) {
                poll(server);
                wait(registered.isEmpty() ? START_MILLIS : REFRESH_MILLIS);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Updates the beans unless they are known to be current. */
    synchronized void poll(WatchedServer server) {
        OptionalLong count = server.changeCount();
        if (count.isEmpty() || !count.equals(changeCount)) {
            changeCount = count;
            pendingUpdates = UPDATES_PER_CHANGE;
        }
        if (pendingUpdates > 0 && !server.commands().isEmpty() && refresh()) {
            pendingUpdates--;
        }
    }

    /** Registers new beans and unregisters obsolete ones. Returns whether the set of beans is complete. */
    synchronized boolean refresh() {
        if (tree == null || closed) {
            return false;
        }
        if (metrics == null) {
            metrics = registerMetrics(tree.metrics());
        }
        Map<String, Bean> beans;
        try {
            beans = tree.beans();
        } catch (ServerBusyException busy) {
            LOG.debug("Skipping this update of the JMX beans: {}", busy.getMessage());
            return false;
        } catch (RuntimeException failure) {
            // The next poll may succeed, and a monitoring failure must not affect the server.
            LOG.warn("Cannot update the JMX beans", failure);
            return false;
        }
        for (String name : new ArrayList<>(registered.keySet())) {
            if (!beans.containsKey(name)) {
                unregister(registered.remove(name));
            }
        }
        beans.forEach((name, bean) -> {
            if (!registered.containsKey(name)) {
                register(name, bean);
            }
        });
        // A name that another server in this process holds may become free.
        return !beans.isEmpty() && registered.size() == beans.size() && tree.hasAllConnections();
    }

    /** Registers the metrics bean under the first free number, because one process can run several servers. */
    private @Nullable ObjectName registerMetrics(Bean bean) {
        for (int number = 1; number <= SERVERS_MAX; number++) {
            try {
                ObjectName name = new ObjectName("io.zookit:type=Metrics,number=" + number);
                beanServer.get().registerMBean(bean, name);
                return name;
            } catch (InstanceAlreadyExistsException taken) {
                LOG.trace("JMX instance number {} is in use by another server", number);
            } catch (JMException failure) {
                LOG.warn("Cannot register the JMX bean for all metrics: {}", failure.toString());
                return null;
            }
        }
        return null;
    }

    private void register(String text, Bean bean) {
        try {
            ObjectName name = new ObjectName(text);
            beanServer.get().registerMBean(bean, name);
            registered.put(text, name);
        } catch (InstanceAlreadyExistsException taken) {
            LOG.debug("Skipping JMX bean {}: another server in this process has registered it", text);
        } catch (JMException failure) {
            LOG.warn("Cannot register JMX bean {}: {}", text, failure.toString());
        }
    }

    private void unregister(@Nullable ObjectName name) {
        if (name == null) {
            return;
        }
        try {
            beanServer.get().unregisterMBean(name);
        } catch (InstanceNotFoundException gone) {
            LOG.debug("JMX bean {} was already unregistered", name);
        } catch (JMException failure) {
            LOG.warn("Cannot unregister JMX bean {}: {}", name, failure.toString());
        }
    }

    /** Returns the name of the metrics bean, or {@code null} if it is not registered. */
    synchronized @Nullable ObjectName metricsName() {
        return metrics;
    }

    @Override
    public void close() {
        closed = true;
        Thread poller = thread;
        if (poller != null) {
            // The thread may be waiting for a response that a stopping server will never send.
            poller.interrupt();
            try {
                poller.join();
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
            }
        }
        synchronized (this) {
            registered.values().forEach(this::unregister);
            registered.clear();
            unregister(metrics);
            metrics = null;
        }
    }
}
