package com.example.zookit.counter;

import io.zookit.spi.PluginContext;
import io.zookit.spi.protocol.ProtocolExtension;
import io.zookit.spi.protocol.ProtocolExtensionProvider;

/** Registers the id {@code counter} for {@code plugin.protocol}. */
public final class CounterProvider implements ProtocolExtensionProvider {
    @Override
    public String id() {
        return "counter";
    }

    @Override
    public ProtocolExtension create(PluginContext context) {
        return new CounterExtension();
    }
}
