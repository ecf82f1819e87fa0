package io.zookit.pipeline.limits;

import io.zookit.model.ErrorCode;
import io.zookit.operation.CapacityError;
import java.util.Set;

/**
 * The settings that determine which requests the pipeline admits: required authentication, quotas, and resource and
 * rate limits. Ring buffer sizes and connection counts are configured separately.
 *
 * @param requiredSchemes a client's requests are rejected unless it has an identity of one of these schemes; empty
 *     to serve all clients ({@code enforce.auth.schemes})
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
 * @param gateways the gateways that may act for other clients
 */
public record Limits(
        Set<String> requiredSchemes,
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
        ErrorCode capacityError,
        GatewayTrust gateways) {
    /** The default length up to which a request counts as small. */
    public static final int SMALL_REQUEST_BYTES = 4 << 10;

    /** Creates limits that restrict neither watch memory nor multiRead. */
    public Limits(
            Set<String> requiredSchemes,
            boolean enforceQuota,
            int largeRequestBytes,
            int waitMillisMax,
            Staleness staleness,
            int watchesPerConnection,
            int ephemeralsPerSession,
            FreeSpaceFloor freeSpace,
            ConnectionRate connections,
            RateRules rates) {
        this(
                requiredSchemes,
                enforceQuota,
                largeRequestBytes,
                waitMillisMax,
                staleness,
                watchesPerConnection,
                ephemeralsPerSession,
                freeSpace,
                connections,
                rates,
                SizeLimits.NONE,
                CapacityError.DEFAULT,
                GatewayTrust.NONE);
    }

    /** Returns these limits with other trusted gateways. */
    public Limits withGateways(GatewayTrust trusted) {
        return new Limits(
                requiredSchemes,
                enforceQuota,
                largeRequestBytes,
                waitMillisMax,
                staleness,
                watchesPerConnection,
                ephemeralsPerSession,
                freeSpace,
                connections,
                rates,
                sizes,
                capacityError,
                trusted);
    }

    /** Returns a configuration in which all of these limits are disabled. */
    public static Limits none() {
        return new Limits(
                Set.of(),
                false,
                SMALL_REQUEST_BYTES,
                0,
                Staleness.NONE,
                0,
                0,
                FreeSpaceFloor.NONE,
                ConnectionRate.UNLIMITED,
                RateRules.NONE);
    }
}
