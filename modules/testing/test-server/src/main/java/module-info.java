/** A server or an ensemble for application tests, whose libraries are isolated from the application's. */
module io.zookit.testserver {
    // Needed only by the classes that run in the server's class loader, which has its own copy of SLF4J.
    requires static org.slf4j;
    requires static org.jspecify;

    exports io.zookit.testserver;
}
