package com.example.zookit.journal;

import io.zookit.spi.PluginContext;
import io.zookit.spi.storage.ByteStorage;
import io.zookit.spi.storage.ByteStorageProvider;

/** Registers the id {@code journal} for {@code plugin.storage}. There are no settings. */
public final class JournalStorageProvider implements ByteStorageProvider {
    @Override
    public String id() {
        return "journal";
    }

    @Override
    public ByteStorage byteStorage(PluginContext context) {
        return new JournalStorage();
    }
}
