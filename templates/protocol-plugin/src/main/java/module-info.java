/** A third-party protocol extension: an atomic increment. */
module com.example.zookit.counter {
    requires io.zookit.spi;

    provides io.zookit.spi.protocol.ProtocolExtensionProvider with
            com.example.zookit.counter.CounterProvider;
}
