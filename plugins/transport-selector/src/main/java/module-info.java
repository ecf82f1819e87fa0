/** The {@code selector} transport plugin, which moves bytes between clients and the pipeline using only the JDK. */
module io.zookit.transport.selector {
    requires io.zookit.model;
    requires io.zookit.spi;
    requires static org.jspecify;
    requires org.slf4j;

    provides io.zookit.spi.transport.TransportProvider with
            io.zookit.transport.selector.SelectorTransportProvider;
}
