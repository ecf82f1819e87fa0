package io.zookit.pipeline.limits;

import io.zookit.model.ErrorCode;
import io.zookit.operation.CapacityError;
import io.zookit.operation.LimitListener;
import io.zookit.operation.MultiReadLimits;
import io.zookit.operation.RequestLimits;
import io.zookit.operation.WatchLimits;
import java.util.function.LongSupplier;

/**
 * The settings that determine which requests the pipeline admits: required authentication, quotas, and resource and
 * rate limits. Ring buffer sizes and connection counts are configured separately.
 *
 * @param credentials what a client needs before its requests are served
 * @param enforceQuota whether a write that exceeds a hard quota fails
 * @param largeRequestBytes the length up to which a request may use the reserve of the {@code MemoryAccount}
 * @param waitMillisMax the longest time that a request may be queued before it is processed, or 0 for no limit
 *     ({@code throttled_op_wait_time})
 * @param staleness determines which requests are dropped as stale ({@code request_throttle_drop_stale})
 * @param watchesPerConnection the maximum number of watches per connection, or 0 for no limit
 * @param ephemeralsPerSession the maximum number of ephemeral znodes per session, or 0 for no limit
 * @param freeSpace the free disk space below which client writes are rejected
 * @param connections the rate limit for connect requests
 * @param rates the request rate limits per path and per user
 * @param sizes the limits for watch memory and for multiRead
 * @param capacityError the code of a write that is refused because of the data limit or low disk space
 */
public record Limits(
        RequiredCredentials credentials,
        boolean enforceQuota,
        int largeRequestBytes,
        int waitMillisMax,
        Staleness staleness,
        int watchesPerConnection,
        int ephemeralsPerSession,
        FreeSpaceFloor freeSpace,
        ConnectionRate connections,
        RateRules rates,
        SizeLimits sizes,
        ErrorCode capacityError) {
    /** The default length up to which a request counts as small. */
    public static final int SMALL_REQUEST_BYTES = 4 << 10;

    /** Returns a configuration in which all of these limits are disabled. */
    public static Limits none() {
        return new Limits(
                RequiredCredentials.NONE,
                false,
                SMALL_REQUEST_BYTES,
                0,
                Staleness.NONE,
                0,
                0,
                FreeSpaceFloor.NONE,
                ConnectionRate.UNLIMITED,
                RateRules.NONE,
                SizeLimits.NONE,
                CapacityError.DEFAULT);
    }

    /**
     * Returns the limits that the operations enforce.
     *
     * @param watchBytesMax supplies the heap that the data leaves for watches
     */
    public RequestLimits requests(LongSupplier watchBytesMax, LimitListener listener) {
        return new RequestLimits(
                watchesPerConnection,
                ephemeralsPerSession,
                enforceQuota,
                new WatchLimits(sizes.watchBytesPerConnection(), sizes.watchBytes(), watchBytesMax),
                new MultiReadLimits(sizes.multiReadOps(), sizes.multiReadBytes()),
                listener);
    }
}
