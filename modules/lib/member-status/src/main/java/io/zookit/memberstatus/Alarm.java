package io.zookit.memberstatus;

import io.zookit.memberstatus.MemberStatus.Details;
import org.jspecify.annotations.Nullable;

/** A condition of a member that needs attention. A member reports its alarms even if it withholds the figures behind them. */
public enum Alarm {
    DISK_FULL,
    DISK_LOW,
    HEAP_FULL,
    HEAP_LOW,
    QUORUM_CERTIFICATE_EXPIRED,
    CERTIFICATE_EXPIRED,
    CERTIFICATE_EXPIRING,
    /** Other members will reject the certificate that the member uses. */
    QUORUM_CERTIFICATE_REJECTED,
    /** A certificate fails the member's self-check, or changed TLS files were not loaded. */
    CERTIFICATE_PROBLEM,
    PLUGIN_WARNING,
    PLUGIN_NOT_READY,
    SETTINGS_DIFFER,
    /** The member's edited server lines have not taken effect. */
    LINES_NOT_APPLIED,
    /** The member repeatedly fails to delete old snapshots or log files. */
    PURGE_FAILING,
    /** The member has failed to save a value, so that it could not save the epoch of an election either. */
    SAVE_FAILING;

    private static final long DISK_HEADROOM_BYTES_MIN = 64 << 20;

    /** The heap is nearly full when the headroom is less than the limit divided by this number. */
    private static final int HEAP_HEADROOM_DIVISOR = 10;

    boolean followsFrom(Details details) {
        Long heapLimit = details.heapLimitBytes();
        return switch (this) {
            case DISK_FULL -> isBelow(details.diskHeadroomBytes(), 1);
            case DISK_LOW -> isBelow(details.diskHeadroomBytes(), DISK_HEADROOM_BYTES_MIN);
            case HEAP_FULL -> isBelow(details.heapHeadroomBytes(), 1);
            case HEAP_LOW ->
                heapLimit != null && isBelow(details.heapHeadroomBytes(), heapLimit / HEAP_HEADROOM_DIVISOR);
            case QUORUM_CERTIFICATE_EXPIRED -> isBelow(details.quorumCertificateSeconds(), 1);
            case CERTIFICATE_EXPIRED -> isBelow(details.certificateSeconds(), 1);
            case CERTIFICATE_EXPIRING -> isBelow(details.renewalSeconds(), 1);
            case PLUGIN_WARNING -> details.pluginWarnings() != null;
            case PLUGIN_NOT_READY -> details.readinessFailures() != null;
            case SETTINGS_DIFFER -> details.differingSettings() != null;
            default -> false;
        };
    }

    private static boolean isBelow(@Nullable Long value, long bound) {
        return value != null && value < bound;
    }
}
