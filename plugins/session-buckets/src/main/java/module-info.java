/** The session-buckets plugin, which tracks session expiry in time buckets. */
module io.zookit.session.buckets {
    requires io.zookit.spi;
    requires static org.jspecify;

    provides io.zookit.spi.session.SessionExpiryProvider with
            io.zookit.session.buckets.BucketExpiryProvider;
}
