package com.example.zookit.sqlite;

import io.zookit.spi.PluginContext;
import io.zookit.spi.storage.*;

public final class SqliteStorageProvider implements ByteStorageProvider {
    public String id() { return "sqlite"; }

    public ByteStorage byteStorage(PluginContext context) { return new SqliteStorage(); }
}
