/**
 * Loads keys and certificates and builds JDK SSL contexts, for plugins with ports and for the client. It parses PEM and PKCS#8 itself, so
 * that no plugin needs a cryptography library. It polls the files, because a file system watcher misses the symbolic links that Kubernetes
 * swaps, and all changes on network file systems.
 */
module io.zookit.tls {
    requires transitive io.zookit.spi;
    requires java.naming;
    requires org.slf4j;
    requires static org.jspecify;

    exports io.zookit.tls;
}
