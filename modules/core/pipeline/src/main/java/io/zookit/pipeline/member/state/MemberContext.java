package io.zookit.pipeline.member.state;

import io.zookit.monitoring.metrics.MetricRegistry;
import io.zookit.pipeline.state.ReplicaState;
import io.zookit.spi.ServerClock;
import io.zookit.spi.consensus.EnsembleConsensus;

/** The objects that most components of a member share. */
public record MemberContext(
        ReplicaState state, MemberRole role, ServerClock clock, MetricRegistry metrics, EnsembleConsensus ensemble) {}
