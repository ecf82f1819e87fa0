package io.zookit.pipeline.ensemble;

import io.zookit.pipeline.setup.PipelineOptions;
import io.zookit.pipeline.setup.PipelineParts;
import io.zookit.pipeline.stage.propose.OutstandingProposals;
import io.zookit.pipeline.stage.reply.ResponseSequencer;
import io.zookit.pipeline.state.MemberChannel;
import io.zookit.pipeline.state.ServerContext;

/** Builds the components that exchange requests and attributes with the other members. They stay idle on a standalone server. */
public final class EnsembleSubsystem {
    private final MemberChannel channel;
    private final RequestForwarder forwarder;
    private final MemberAttributes attributes;
    private final ExtensionSupport extensions;
    private final ConfigNodeUpdater configNode;

    public EnsembleSubsystem(
            ServerContext server,
            PipelineParts parts,
            PipelineOptions options,
            OutstandingProposals proposals,
            ResponseSequencer responses) {
        channel = new MemberChannel(server);
        forwarder = new RequestForwarder(server, proposals, responses, parts.sessionIds());
        attributes = new MemberAttributes(own -> server.ensemble().publishAttributes(own));
        AuthorizationSupport authorization = new AuthorizationSupport(
                parts.authorizers().keySet(), options.description().machine().serverId(), attributes);
        extensions = new ExtensionSupport(
                parts.extensions(), options.frameBytesMax(), server.role(), attributes, authorization);
        configNode = new ConfigNodeUpdater(server.state(), proposals, server.clock());
    }

    public MemberChannel channel() {
        return channel;
    }

    public RequestForwarder forwarder() {
        return forwarder;
    }

    public MemberAttributes attributes() {
        return attributes;
    }

    public ExtensionSupport extensions() {
        return extensions;
    }

    public ConfigNodeUpdater configNode() {
        return configNode;
    }
}
