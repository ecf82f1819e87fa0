package io.zookit.tls;

import io.zookit.spi.PluginContext;
import io.zookit.spi.ServerClock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The expiry dates and problems of one port's certificates, for the log, the metrics and {@code status}. Has one writer, and any number of readers. */
public final class CertificateHealth {
    private static final Logger LOG = LoggerFactory.getLogger(CertificateHealth.class);
    private static final Duration DAY = Duration.ofDays(1);

    private final ServerClock clock;
    private volatile List<Expiry> expiries = List.of();
    private volatile Optional<String> rejection = Optional.empty();
    private volatile Optional<String> reloadFailure = Optional.empty();
    private Instant nextWarning = Instant.MIN;

    CertificateHealth(ServerClock clock) {
        this.clock = clock;
    }

    /**
     * Registers the metrics and warnings of a port.
     *
     * @param port returns empty while the port has no TLS
     */
    public static void register(PluginContext context, Supplier<Optional<CertificateHealth>> port) {
        context.measure(
                "certificate_days_left",
                () -> port.get().map(health -> health.daysUntil(Expiry::end)).orElse(Double.NaN));
        context.measure(
                "certificate_renewal_days_left",
                () -> port.get()
                        .map(health -> health.daysUntil(Expiry::renewalDue))
                        .orElse(Double.NaN));
        context.measure(
                "certificate_problems",
                () -> port.get()
                        .map(health -> health.rejection.isPresent() || health.reloadFailure.isPresent() ? 1.0 : 0.0)
                        .orElse(Double.NaN));
        context.warningCheck(
                () -> port.get().flatMap(health -> health.rejection().or(health::expiring)));
        context.warningCheck(() -> port.get()
                .flatMap(CertificateHealth::reloadFailure)
                .map(cause -> "changed certificate files are not in use, because " + cause));
    }

    /** Returns why new connections fail with the files in use. */
    Optional<String> rejection() {
        return rejection;
    }

    /** Returns why changed files are not in use. */
    Optional<String> reloadFailure() {
        return reloadFailure;
    }

    /** Describes what expires first, of all that is due for renewal. */
    Optional<String> expiring() {
        Instant now = now();
        return expiries.stream()
                .filter(each -> !now.isBefore(each.renewalDue()))
                .min(Comparator.comparing(Expiry::end))
                .map(first -> first.text(now));
    }

    private double daysUntil(Function<Expiry, Instant> time) {
        return daysUntil(expiries, time);
    }

    /** Returns the fractional days until the earliest time: negative after it, and NaN if there is none. */
    double daysUntil(List<Expiry> of, Function<Expiry, Instant> time) {
        return of.stream()
                .mapToDouble(each -> (time.apply(each).toEpochMilli() - clock.wallMillis()) / (double) DAY.toMillis())
                .min()
                .orElse(Double.NaN);
    }

    void setExpiries(List<Expiry> next) {
        expiries = next;
        nextWarning = Instant.MIN;
    }

    void setRejection(Optional<String> next) {
        if (next.isPresent() && !next.equals(rejection)) {
            LOG.warn("New TLS connections may fail: {}", next.get());
        }
        rejection = next;
    }

    void setReloadFailure(Optional<String> next) {
        reloadFailure = next;
    }

    /** Logs at most one warning a day, and returns whether it did. */
    boolean warnIfExpiring() {
        Optional<String> due = now().isBefore(nextWarning) ? Optional.empty() : expiring();
        due.ifPresent(text -> {
            nextWarning = now().plus(DAY);
            LOG.warn("Renewal is due: {}. Replace it; no restart is needed", text);
        });
        return due.isPresent();
    }

    Instant now() {
        return Instant.ofEpochMilli(clock.wallMillis());
    }
}
