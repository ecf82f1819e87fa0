package io.zookit.gateway;

import io.zookit.relay.CloseCause;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Passes bytes through unchanged, for a four-letter command or for a session on a server without gateway support. The
 * client of a four-letter command cannot choose the member that responds.
 */
final class PlainProxy implements Upstream {
    private static final int RESPONSE_TIMEOUT_MILLIS = 10_000;

    private final Gateway gateway;
    private final ClientHandler client;
    private final boolean command;
    private final long startMillis;
    private final MemberLink link;
    private boolean sent;
    private boolean responded;

    PlainProxy(Gateway gateway, ClientHandler client, MemberTable.Member member, boolean command) {
        this.gateway = gateway;
        this.client = client;
        this.command = command;
        this.startMillis = gateway.nowMillis();
        this.link = new MemberLink(member, gateway, client, this);
    }

    void connect() {
        link.connect(deadlineMillis(), Long.MAX_VALUE);
    }

    @Override
    public List<MemberLink> links() {
        return List.of(link);
    }

    @Override
    public void fromClient(ByteBuffer bytes) {
        if (link.isOpen()) {
            link.send(bytes);
            bytes.position(bytes.limit());
            sent = true;
        }
    }

    @Override
    public void fromMember(MemberLink from, ByteBuffer bytes) {
        client.send(bytes);
        bytes.position(bytes.limit());
        responded = true;
    }

    @Override
    public boolean acceptsRequests(long bytesMax) {
        // Pausing after a command keeps the connection open if the client shuts down its output.
        return link.isOpen() && !(command && sent) && link.pendingBytes() <= bytesMax;
    }

    @Override
    public void memberConnected(MemberLink connected) {}

    @Override
    public void memberClosed(MemberLink closed) {
        if (responded || command) {
            client.close();
        } else {
            link.member().failed(false, gateway.nowMillis());
            client.close(CloseCause.NO_MEMBER, link.member().report().endpoint() + " did not respond");
        }
    }

    @Override
    public long deadlineMillis() {
        return responded ? Long.MAX_VALUE : startMillis + RESPONSE_TIMEOUT_MILLIS;
    }

    @Override
    public void tick(long now, boolean clientHasRead) {
        if (!responded && now - startMillis > RESPONSE_TIMEOUT_MILLIS) {
            memberClosed(link);
        }
    }
}
