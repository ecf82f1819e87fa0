/**
 * A server or an ensemble for application tests, whose libraries are isolated from the application's. The build nests the jars of
 * {@code zookit-junit} and the server below {@code META-INF/zookit}. The public classes call them by reflection, so both artifacts inject
 * failures with the same code.
 */
module io.zookit.testserver {
    // Needed only by the classes that run in the server's class loader, which has its own copy of SLF4J.
    requires static org.slf4j;
    requires static org.jspecify;

    exports io.zookit.testserver;
}
