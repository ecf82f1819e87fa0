/**
 * Support for file-based storage plugins: replaceable file operations, directory locks and value files. Each plugin bundles its own copy.
 * The package {@code io.zookit.disk.internal} is not public API.
 */
module io.zookit.disk {
    requires transitive io.zookit.spi;
    requires jdk.unsupported;
    requires org.slf4j;
    requires static org.jspecify;

    exports io.zookit.disk;
    exports io.zookit.disk.internal;
}
