package com.example.zookit.counter;

import io.zookit.spi.protocol.ProtocolExtensionProvider;
import io.zookit.tck.ProtocolExtensionContract;
import java.util.List;

/** Runs the contract with one sample request for each opcode. */
class CounterExtensionTest extends ProtocolExtensionContract {
    @Override
    protected ProtocolExtensionProvider provider() {
        return new CounterProvider();
    }

    @Override
    protected List<SampleRequest> samples() {
        return List.of(new SampleRequest(CounterExtension.ADD, List.of("/sample/child", 5L)));
    }
}
