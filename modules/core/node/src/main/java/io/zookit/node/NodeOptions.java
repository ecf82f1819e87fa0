package io.zookit.node;

import io.zookit.member.state.EnsembleOptions;
import io.zookit.pipeline.setup.PipelineOptions;
import java.util.function.Supplier;

/**
 * The configuration of a node.
 *
 * @param ensemble supplies the options of a member; not called on a standalone server
 * @param reconfigEnabled selects the error with which a standalone server refuses a reconfiguration
 * @param gateways the gateways that may act for other clients
 */
public record NodeOptions(
        PipelineOptions pipeline, Supplier<EnsembleOptions> ensemble, boolean reconfigEnabled, GatewayTrust gateways) {}
