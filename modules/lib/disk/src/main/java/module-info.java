/** Support for file-based storage plugins: replaceable file operations, directory locks and value files. */
module io.zookit.disk {
    requires transitive io.zookit.spi;
    requires jdk.unsupported;
    requires org.slf4j;
    requires static org.jspecify;

    exports io.zookit.disk;
    exports io.zookit.disk.internal;
}
