/** Starts, wakes and stops background jobs. */
module io.zookit.jobs {
    requires static org.jspecify;

    exports io.zookit.jobs;
}
