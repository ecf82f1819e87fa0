/** Converts maps and lists to and from JSON, with Jackson. It is separate from {@code wire}, so that the Java client does not depend on Jackson. */
module io.zookit.json {
    requires tools.jackson.core;
    requires io.zookit.model;
    requires static org.jspecify;

    exports io.zookit.json;
}
