package io.zookit.pipeline;

import io.zookit.pipeline.member.state.EnsembleOptions;
import io.zookit.pipeline.setup.PipelineOptions;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of a node.
 *
 * @param ensemble the options of a member, whose consensus must be an {@code EnsembleConsensus}, or {@code null} for a standalone server
 * @param reconfigEnabled selects the error with which a standalone server refuses a reconfiguration
 * @param gateways the gateways that may act for other clients
 */
public record NodeOptions(
        PipelineOptions pipeline, @Nullable EnsembleOptions ensemble, boolean reconfigEnabled, GatewayTrust gateways) {}
