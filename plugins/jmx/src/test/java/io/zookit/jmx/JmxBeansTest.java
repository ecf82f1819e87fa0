package io.zookit.jmx;

import io.zookit.spi.metrics.MetricsExporter;
import io.zookit.spi.metrics.MetricsExporterProvider;
import io.zookit.tck.MetricsExporterContract;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.Map;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanServer;
import javax.management.ObjectName;

class JmxBeansTest extends MetricsExporterContract {
    @Override
    protected MetricsExporterProvider provider() {
        return new JmxProvider();
    }

    @Override
    protected Map<String, String> settings() {
        return Map.of();
    }

    @Override
    protected String exported(MetricsExporter exporter) throws Exception {
        JmxBeans beans = (JmxBeans) exporter;
        beans.refresh();
        ObjectName name = beans.metricsName();
        MBeanServer server = ManagementFactory.getPlatformMBeanServer();
        String[] attributes = Arrays.stream(server.getMBeanInfo(name).getAttributes())
                .map(MBeanAttributeInfo::getName)
                .toArray(String[]::new);
        return server.getAttributes(name, attributes).toString();
    }
}
