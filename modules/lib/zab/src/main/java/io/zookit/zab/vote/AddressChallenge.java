package io.zookit.zab.vote;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.zookit.wire.ElectionNotification;
import io.zookit.wire.PeerState;
import io.zookit.zab.membership.Membership;

/** The notification that takes tokens to the election port that is listed for a learner. Only the server at that address can return them. */
public final class AddressChallenge {
    private AddressChallenge() {}

    /** Returns a notification without a candidate or a membership. */
    public static ElectionNotification of(long sender, String tokens) {
        byte[] text = (prefix(sender) + tokens + "\n").getBytes(UTF_8);
        return new ElectionNotification(
                PeerState.LOOKING, Membership.NO_SERVER, Long.MIN_VALUE, 0, Long.MIN_VALUE, text);
    }

    /** Returns the tokens that a notification has from a sender, or an empty string. */
    public static String tokensOf(long sender, ElectionNotification notification) {
        byte[] text = notification.config();
        return text == null ? "" : VoteText.comment(new String(text, UTF_8), prefix(sender));
    }

    private static String prefix(long sender) {
        return "#challengeOf" + sender + "=";
    }
}
