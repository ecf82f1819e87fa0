package io.zookit.pipeline.member.peer;

import io.zookit.pipeline.member.state.MemberAttributes;
import io.zookit.pipeline.member.state.MemberChannel;
import io.zookit.pipeline.member.state.MemberContext;
import io.zookit.spi.consensus.ChannelMessage;
import io.zookit.spi.consensus.MemberReport;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.WireFormatException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Carries messages between any two members, through the leader. The member channel has only requests to the leader, so the leader keeps each message
 * and changes one of its attributes. Every member then fetches its messages. A message is lost if the leader changes, or if it is not fetched in time.
 *
 * <p>A request holds the sender's id, the recipient's id and a buffer; a null buffer fetches. A response holds the sender's id and the buffer of
 * the oldest message, or nothing.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class MemberMailbox {
    /** How long the leader keeps a message. */
    public static final int EXPIRY_MILLIS = 3_000;

    private static final int TYPE = 2004;
    private static final String ATTRIBUTE = "mailbox.count";
    private static final int MESSAGES_MAX = 64;
    private static final int BYTES_MAX = 2 << 20;
    private static final ChannelMessage EMPTY = new ChannelMessage(TYPE, new byte[0]);

    private record Message(long recipient, ChannelMessage response, long expiryMillis) {}

    private final MemberContext server;
    private final MemberChannel channel;
    private final MemberAttributes attributes;
    private final long serverId;
    private final ArrayDeque<Message> stored = new ArrayDeque<>();
    private BiConsumer<Long, byte[]> receiver = (sender, message) -> {};
    private long count;
    private List<String> seenCounts = List.of();

    public MemberMailbox(MemberContext server, MemberChannel channel, MemberAttributes attributes, long serverId) {
        this.server = server;
        this.channel = channel;
        this.attributes = attributes;
        this.serverId = serverId;
        channel.serve(TYPE, this::serve);
        attributes.onReports(this::onReports);
    }

    /** Sets the consumer of each message and its sender's id. It may throw {@link WireFormatException}. */
    public void onMessage(BiConsumer<Long, byte[]> consumer) {
        receiver = consumer;
    }

    /** Returns whether this member has a leader that does not relay messages. */
    public boolean hasIncapableLeader() {
        return server.role().forwards() && !channel.leaderAccepts(TYPE);
    }

    /** Returns why a message cannot reach a member, or {@code null} if it may. */
    public @Nullable String obstacle(long recipient) {
        MemberReport member = attributes.reports().stream()
                .filter(each -> each.id() == recipient)
                .findFirst()
                .orElse(null);
        if (!server.role().serves()) {
            return "server " + serverId + " has no leader";
        } else if (!channel.leaderAccepts(TYPE)) {
            return "the leader does not relay queries; it runs Apache ZooKeeper. Use this member's own address";
        } else if (member == null) {
            return "it is not a member";
        } else if (!member.connected()) {
            // The leader does not know the observers of an observer master.
            return member.voter() ? "it is not connected to the leader" : null;
        }
        return member.attributes().isEmpty() ? "it runs Apache ZooKeeper" : null;
    }

    /** Sends a message, or fetches this member's oldest one if the message is {@code null}. */
    public void send(long recipient, byte @Nullable [] message) {
        if (channel.leaderAccepts(TYPE)) {
            JuteWriter request = new JuteWriter(64);
            request.writeLong(serverId);
            request.writeLong(recipient);
            request.writeBuffer(message);
            channel.request(new ChannelMessage(TYPE, request.toByteArray()), this::onResponse);
        }
    }

    /** Fetches a message if the leader has changed its attribute, which signals a new message for some member. */
    private void onReports(List<MemberReport> reports) {
        List<String> counts = reports.stream()
                .map(member -> member.attributes().get(ATTRIBUTE))
                .filter(Objects::nonNull)
                .toList();
        if (!counts.equals(seenCounts)) {
            seenCounts = counts;
            send(serverId, null);
        }
    }

    private void onResponse(ChannelMessage response) {
        if (response.body().length > 0) {
            // Fetch the next message, until a response is empty.
            send(serverId, null);
            JuteReader message = JuteReader.of(response.body());
            try {
                receiver.accept(message.readLong(), message.readRaw(message.remaining()));
            } catch (WireFormatException malformed) {
                warn(malformed);
            }
        }
    }

    private static void warn(WireFormatException malformed) {
        LoggerFactory.getLogger(MemberMailbox.class)
                .warn("Ignoring a malformed message from another member: {}", malformed.getMessage());
    }

    // ---- the leader

    private ChannelMessage serve(ChannelMessage request) {
        try {
            JuteReader reader = JuteReader.of(request.body());
            long sender = reader.readLong();
            long recipient = reader.readLong();
            byte[] message = reader.readBuffer();
            if (message == null) {
                return takeOldest(sender);
            }
            store(
                    recipient,
                    ByteBuffer.allocate(Long.BYTES + message.length)
                            .putLong(sender)
                            .put(message)
                            .array());
        } catch (WireFormatException malformed) {
            warn(malformed);
        }
        return EMPTY;
    }

    private void store(long recipient, byte[] response) {
        stored.add(new Message(
                recipient, new ChannelMessage(TYPE, response), server.clock().monotonicMillis() + EXPIRY_MILLIS));
        while (stored.size() > MESSAGES_MAX
                || stored.stream()
                                .mapToLong(each -> each.response().body().length)
                                .sum()
                        > BYTES_MAX) {
            stored.remove();
        }
        // The epoch keeps the value from repeating after a restart.
        attributes.put(ATTRIBUTE, Long.toString(server.role().epochZxid() + ++count));
    }

    private ChannelMessage takeOldest(long recipient) {
        for (Iterator<Message> messages = stored.iterator(); messages.hasNext(); ) {
            Message next = messages.next();
            if (next.recipient() == recipient) {
                messages.remove();
                return next.response();
            }
        }
        return EMPTY;
    }

    public void run(long nowMillis) {
        while (nextDeadlineMillis(nowMillis) <= nowMillis) {
            stored.remove();
        }
    }

    public long nextDeadlineMillis(long nowMillis) {
        return stored.isEmpty() ? Long.MAX_VALUE : stored.element().expiryMillis();
    }
}
