package io.zookit.tls;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class CertificateHealthTest {
    private final SettableClock clock = new SettableClock();
    private final CertificateHealth health = new CertificateHealth(clock);

    private void useCertificate(int days) {
        clock.setOffset(Duration.ZERO);
        health.setExpiries(List.of(new Expiry("it", health.now(), health.now().plus(Duration.ofDays(days)))));
    }

    private boolean warnsAfter(int days, int hours) {
        clock.setOffset(Duration.ofDays(days).plusHours(hours));
        return health.warnIfExpiring();
    }

    @Test
    void warnsDailyDuringTheLastTenthOfValidity() {
        useCertificate(90);
        assertFalse(warnsAfter(80, 0));
        assertTrue(warnsAfter(82, 0));
        assertFalse(warnsAfter(82, 23));
        assertTrue(warnsAfter(83, 1));
        assertTrue(warnsAfter(91, 0));
        assertTrue(health.expiring().orElseThrow().startsWith("it expired at"));
    }

    @Test
    void warnsAtMostAMonthAheadAndInTimeForOneDayCertificates() {
        useCertificate(3650);
        assertFalse(warnsAfter(3619, 0));
        assertTrue(warnsAfter(3621, 0));
        useCertificate(1);
        assertFalse(warnsAfter(0, 21));
        assertTrue(warnsAfter(0, 22));
    }
}
