/** Benchmarks servers that implement the ZooKeeper client protocol, using only their ports and process ids. */
module io.zookit.benchmarks {
    requires java.management;
    requires jdk.attach;
    requires jdk.jfr;
    requires jdk.management;
    requires static org.jspecify;

    exports io.zookit.benchmarks;

    uses io.zookit.benchmarks.ClientWorkloadProvider;
}
