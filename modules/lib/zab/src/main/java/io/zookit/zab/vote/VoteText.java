package io.zookit.zab.vote;

import io.zookit.wire.Branches;
import io.zookit.wire.EpochIds;
import io.zookit.wire.KnownMemberships;
import io.zookit.wire.MembershipFormatException;
import io.zookit.zab.membership.Membership;
import io.zookit.zab.membership.VotedMembership;
import io.zookit.zab.storage.FirstWrite;
import io.zookit.zab.storage.HistoryOrigin;
import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The membership text of a vote. Zookit's extensions are comment lines, which Apache ZooKeeper ignores. The flags, the branches, the epoch ids and the known
 * memberships precede the server lines. The first write follows them, and the origin must be last.
 *
 * @param membership {@code null} if it is absent or malformed
 * @param firstWrite {@code null} unless the sender reports committed data, which Apache ZooKeeper never does
 * @param origin the {@link HistoryOrigin} of that data
 * @param signatures those of the {@link #signedPart} under the sender's secrets, or an empty string
 */
public record VoteText(
        Set<VoteFlag> flags,
        Branches branches,
        EpochIds epochIds,
        @Nullable VotedMembership membership,
        @Nullable FirstWrite firstWrite,
        long origin,
        String signatures) {
    private static final String BRANCHES = "#branches=";
    private static final String EPOCH_IDS = "#epochIds=";
    private static final String SIGNED = "#signed=";
    private static final String FIRST_WRITE = "\n#firstWrite=";
    private static final String COMMITTED = " committed";
    private static final String ORIGIN = "\n#origin=";
    private static final Pattern FIRST_WRITE_LINE =
            Pattern.compile(FIRST_WRITE + "([0-7]?[0-9a-f]{1,15})(" + COMMITTED + ")?\n");
    private static final int HEX = 16;

    /** Returns the bytes of a notification's {@code config} field. */
    public byte[] encode() {
        StringBuilder text = new StringBuilder();
        for (VoteFlag flag : VoteFlag.values()) {
            text.append(flags.contains(flag) ? flag.line : "");
        }
        if (!branches.all().isEmpty()) {
            text.append(BRANCHES).append(branches.text()).append('\n');
        }
        if (!epochIds.isEmpty()) {
            text.append(EPOCH_IDS).append(epochIds.text()).append('\n');
        }
        if (!signatures.isEmpty()) {
            text.append(SIGNED).append(signatures).append('\n');
        }
        if (membership != null) {
            text.append(membership.known().voteComments())
                    .append(membership.active().text());
        }
        if (firstWrite != null) {
            text.append(FIRST_WRITE).append(Long.toHexString(firstWrite.zxid()));
            text.append(firstWrite.committed() ? COMMITTED : "");
            text.append(ORIGIN).append(Long.toHexString(origin));
        }
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }

    /** Returns the memberships, and the history to which they belong. */
    public String signedPart() {
        return "memberships of the origin " + (firstWrite == null ? HistoryOrigin.UNKNOWN : origin) + "\n"
                + (membership == null
                        ? ""
                        : membership.known().voteComments()
                                + membership.active().text());
    }

    public VoteText with(@Nullable VotedMembership other, String otherSignatures) {
        return new VoteText(flags, branches, epochIds, other, firstWrite, origin, otherSignatures);
    }

    /** Decodes a {@code config} field. A malformed part counts as unknown. */
    static VoteText decode(byte @Nullable [] config) {
        String text = config == null ? "" : new String(config, StandardCharsets.UTF_8);
        Set<VoteFlag> flags = EnumSet.allOf(VoteFlag.class);
        flags.removeIf(flag -> !text.contains(flag.line));
        int originLine = text.lastIndexOf(ORIGIN);
        return new VoteText(
                flags,
                Branches.parse(comment(text, BRANCHES)),
                EpochIds.parse(comment(text, EPOCH_IDS)),
                parseMembership(text),
                originLine < 0 ? null : parseFirstWrite(text),
                originLine < 0 ? HistoryOrigin.UNKNOWN : parseOrigin(text.substring(originLine + ORIGIN.length())),
                comment(text, SIGNED));
    }

    /** Returns the rest of the line that has a prefix, or an empty string. */
    static String comment(String text, String prefix) {
        int start = text.indexOf(prefix);
        int end = text.indexOf('\n', start);
        return start < 0 || end < 0 ? "" : text.substring(start + prefix.length(), end);
    }

    private static @Nullable VotedMembership parseMembership(String text) {
        try {
            KnownMemberships known = KnownMemberships.parseVote(text);
            known.all().forEach(Membership::of);
            return new VotedMembership(Membership.parse(text), known);
        } catch (MembershipFormatException malformed) {
            return null;
        }
    }

    /** Parses the first write of the sender's history. A sender that reports only an origin is assumed to have writes. */
    private static FirstWrite parseFirstWrite(String text) {
        Matcher line = FIRST_WRITE_LINE.matcher(text);
        return line.find()
                ? new FirstWrite(Long.parseLong(line.group(1), HEX), line.group(2) != null)
                : new FirstWrite(FirstWrite.UNKNOWN_ZXID, false);
    }

    private static long parseOrigin(String value) {
        try {
            return Long.parseUnsignedLong(value.strip(), HEX);
        } catch (NumberFormatException malformed) {
            return HistoryOrigin.UNKNOWN;
        }
    }
}
