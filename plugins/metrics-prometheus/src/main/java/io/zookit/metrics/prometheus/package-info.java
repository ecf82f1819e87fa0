/** Serves metrics to Prometheus, and health checks to liveness and readiness probes. */
@NullMarked
package io.zookit.metrics.prometheus;

import org.jspecify.annotations.NullMarked;
