package io.zookit.health;

import io.zookit.health.MemberStatus.Field;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A resource of a member that is exhausted or nearly so, a plugin that is not ready, a failing purge or save, or settings that differ. A member reports its alarms even if it withholds the figures
 * behind them.
 */
enum Alarm {
    DISK_FULL,
    DISK_LOW,
    HEAP_FULL,
    HEAP_LOW,
    QUORUM_CERTIFICATE_EXPIRED,
    CERTIFICATE_EXPIRED,
    CERTIFICATE_EXPIRING,
    QUORUM_CERTIFICATE_REJECTED,
    CERTIFICATE_PROBLEM,
    PLUGIN_WARNING,
    PLUGIN_NOT_READY,
    SETTINGS_DIFFER,
    LINES_NOT_APPLIED,
    PURGE_FAILING,
    SAVE_FAILING;

    private static final long DISK_HEADROOM_BYTES_MIN = 64 << 20;

    /** The heap is nearly full when the headroom is less than the limit divided by this number. */
    private static final int HEAP_HEADROOM_DIVISOR = 10;

    /** Returns the value of {@link Field#ALARMS} for a report with figures. */
    static String format(MemberStatus report) {
        return Stream.of(values())
                .filter(alarm -> alarm.isRaised(report))
                .map(Alarm::text)
                .collect(Collectors.joining(","));
    }

    /** Returns the reported alarms that only a newer build defines. */
    static List<String> unrecognized(MemberStatus report) {
        return names(report).stream()
                .filter(name -> Stream.of(values()).map(Alarm::text).noneMatch(name::equals))
                .toList();
    }

    boolean isRaised(MemberStatus report) {
        return names(report).contains(text()) || followsFromFigures(report);
    }

    private boolean followsFromFigures(MemberStatus report) {
        Long heapLimit = report.get(Field.HEAP_LIMIT_BYTES);
        return switch (this) {
            case DISK_FULL -> isBelow(report, Field.DISK_HEADROOM_BYTES, 1);
            case DISK_LOW -> isBelow(report, Field.DISK_HEADROOM_BYTES, DISK_HEADROOM_BYTES_MIN);
            case HEAP_FULL -> isBelow(report, Field.HEAP_HEADROOM_BYTES, 1);
            case HEAP_LOW ->
                heapLimit != null && isBelow(report, Field.HEAP_HEADROOM_BYTES, heapLimit / HEAP_HEADROOM_DIVISOR);
            case QUORUM_CERTIFICATE_EXPIRED -> isBelow(report, Field.QUORUM_CERTIFICATE_SECONDS, 1);
            case CERTIFICATE_EXPIRED -> isBelow(report, Field.CERTIFICATE_SECONDS, 1);
            case CERTIFICATE_EXPIRING -> isBelow(report, Field.RENEWAL_SECONDS, 1);
            case QUORUM_CERTIFICATE_REJECTED -> report.is(Field.QUORUM_CERTIFICATE_REJECTED);
            case CERTIFICATE_PROBLEM -> report.is(Field.CERTIFICATE_PROBLEM);
            case PLUGIN_WARNING -> report.has(Field.PLUGIN_WARNINGS);
            case SETTINGS_DIFFER -> report.has(Field.DIFFERING_SETTINGS);
            case LINES_NOT_APPLIED -> report.is(Field.UNAPPLIED_LINES);
            case PURGE_FAILING -> report.is(Field.PURGE_FAILING);
            case SAVE_FAILING -> report.is(Field.SAVE_FAILING);
            case PLUGIN_NOT_READY -> report.has(Field.READINESS_FAILURES);
        };
    }

    private static boolean isBelow(MemberStatus report, Field<Long> field, long bound) {
        Long value = report.get(field);
        return value != null && value < bound;
    }

    private static List<String> names(MemberStatus report) {
        String text = report.text(Field.ALARMS);
        return text == null || text.isEmpty() ? List.of() : List.of(text.split(",", -1));
    }

    private String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
