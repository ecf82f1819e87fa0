package io.zookit.consensus.zab;

import io.zookit.spi.PeerSockets;
import io.zookit.spi.PluginContext;
import io.zookit.spi.Setting;
import io.zookit.spi.consensus.Consensus;
import io.zookit.spi.consensus.ConsensusProvider;
import java.util.List;
import java.util.stream.Stream;

/** Provides the consensus of an ensemble, id {@code zab}. */
public final class ZabConsensusProvider implements ConsensusProvider {
    /** Creates the provider; called by the service loader. */
    public ZabConsensusProvider() {}

    @Override
    public String id() {
        return "zab";
    }

    @Override
    public List<Setting> settings() {
        return Stream.of(EnsembleSettings.all(), List.of(KeepAliveSockets.SETTING), PeerAuthSettings.all())
                .flatMap(List::stream)
                .toList();
    }

    @Override
    public boolean isPublicSetting(String name) {
        return true;
    }

    @Override
    public Consensus create(PluginContext context) {
        EnsembleSettings settings = EnsembleSettings.of(context);
        PeerSockets sockets = KeepAliveSockets.of(context.peerSockets(), context.settings());
        return new SocketRuntime(context, settings, sockets).member();
    }
}
