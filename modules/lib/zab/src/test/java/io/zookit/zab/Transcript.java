package io.zookit.zab;

import static io.zookit.zab.TranscriptText.LEASES_RENEWED;
import static io.zookit.zab.TranscriptText.RENEW_LEASES;
import static io.zookit.zab.TranscriptText.name;
import static io.zookit.zab.TranscriptText.number;
import static io.zookit.zab.TranscriptText.text;
import static io.zookit.zab.TranscriptText.zxid;

import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.wire.Branches;
import io.zookit.wire.ElectionNotification;
import io.zookit.wire.EpochIds;
import io.zookit.wire.Fork;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.KnownMemberships;
import io.zookit.wire.LearnerInfo;
import io.zookit.wire.MemberInfo;
import io.zookit.wire.PeerState;
import io.zookit.wire.QuorumMessage;
import io.zookit.wire.TxnCodec;
import io.zookit.wire.Unsynced;
import io.zookit.zab.driver.ObserverLimits;
import io.zookit.zab.driver.ZabEffects;
import io.zookit.zab.driver.ZabSettings;
import io.zookit.zab.membership.Membership;
import io.zookit.zab.membership.VotedMembership;
import io.zookit.zab.storage.EmptyVote;
import io.zookit.zab.storage.FirstWrite;
import io.zookit.zab.storage.History;
import io.zookit.zab.storage.StorageEffects;
import io.zookit.zab.storage.StoredState;
import io.zookit.zab.vote.VoteText;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Drives one {@link ZabNode} from a script, and records its effects. In a transcript, an unindented line is an event, a comment or empty. The indented
 * lines after an event are its effects, in order.
 *
 * <p>A zxid is written {@code epoch/counter}, and {@code -} means none. Links from learners have positive ids, and links to a leader negative ones.
 * The node has a tick of 200 ms, an {@code initLimit} of 10 and a {@code syncLimit} of 5. The first event creates the node:
 *
 * <pre>
 *   server 1 of 1 2 3 +4            server 1, with voters 1 to 3 and observer 4; options may follow:
 *     log 1/5 accepted 1 current 1    the last zxid, and the stored epochs
 *     committed 1/7 origin 5          the stored commit floor and origin; saving them is then recorded
 *     write 1/2                       the first client write
 *     empty AMONG_EMPTY               an EmptyVote; likewise "unsynced YES" and "forked CONFLICT"
 *     fencing on                      learners support session fencing, and its announcement is recorded
 *     link 4000 free 6000             the bytes that a leader always queues for a learner, and the free memory for more
 *     masters on                      followers serve observers
 *     groups 1:2,3:4 weights 1=3,3=0  a hierarchical quorum
 *     version 1/2 reconfig on         reconfiguration is enabled, and memberships in messages are recorded
 *     delay 500                       observer.reconnectDelayMs
 *     shadow yes                      the node is a shadow
 * </pre>
 *
 * <p>These are the common events; {@link #event} defines all of them.
 *
 * <pre>
 *   start, time 50                            starts the node; 50 ms pass
 *   up 2, down 2                              the election link to server 2 opens or closes
 *   vote 2 LOOKING 3 1/5 round 1 epoch 1      server 2 votes for server 3; see {@link #config(String[])} for what may follow
 *   learner 7, leader -1, cut 7               a link from a learner or to the leader opens; a link closes
 *   from 7 ACK 1/0, bytes 7                   a message, or part of one, arrives on link 7
 *   from -1 NEWLEADER 3 members 2/2 1 2 3     with the membership of version 2/2
 *   from -1 LEADERINFO 2 supervised           from a Zookit leader
 *   appended 1/6, saved 2 1, truncated 1/4    the storage completes an append, saves the epochs or truncates
 *   propose 2/1 5000, reconfigure 2/2 1 2 +3  proposes a transaction, with an optional size, or a membership
 *   recovered 2/2 1 2 3 4                     recreates the node with this uncommitted reconfiguration in its log
 *   look                                      records the node's state
 * </pre>
 */
final class Transcript implements ZabEffects, StorageEffects {
    private static final String NEEDS_ABSTAINERS = "#needsAbstainers\n";
    private static final String HAS_RUN = "#hasRun\n";

    private final List<String> effects = new ArrayList<>();
    private ZabNode node;
    private Membership membership;
    private boolean reconfig;
    private boolean floor;
    private boolean fencing;
    private boolean repairAllowed;
    private long freeBytes;
    private long now;
    private String[] server = {};
    private @Nullable Membership proposed;

    /** Runs the events of a transcript, and returns it with the actual effects. */
    String play(String text) {
        StringBuilder played = new StringBuilder();
        for (String line : text.split("\n", -1)) {
            if (line.startsWith("    ")) {
                continue;
            }
            played.append(line).append('\n');
            if (!line.isBlank() && !line.startsWith("#")) {
                effects.clear();
                event(line.strip().split(" +"));
                effects.forEach(effect -> played.append("    ").append(effect).append('\n'));
            }
        }
        return played.toString().stripTrailing() + "\n";
    }

    /** Returns the effects of calls that have no notation. */
    List<String> effectsOf(Consumer<ZabNode> calls) {
        effects.clear();
        calls.accept(node);
        return List.copyOf(effects);
    }

    @Override
    public void saveFork(Fork fork, long lastZxid) {
        effects.add("save fork " + fork);
    }

    @Override
    public void saveBranches(Branches branches) {
        effects.add("save branches " + branches.text());
    }

    @Override
    public void read(long zxid) {
        effects.add("read " + text(zxid));
    }

    // ---- events

    private void event(String[] tokens) {
        switch (tokens[0]) {
            case "server" -> {
                proposed = null;
                createNode(tokens);
            }
            case "recovered" -> {
                proposed = membershipAt(tokens, 1);
                createNode(server);
            }
            case "start" -> node.start(now);
            case "time" -> time(Long.parseLong(tokens[1]));
            case "up" -> node.electionLinkUp(number(tokens[1]));
            case "down" -> node.electionLinkDown(number(tokens[1]));
            case "vote" -> node.voteReceived(number(tokens[1]), vote(tokens));
            case "learner" -> node.learnerLinkUp(number(tokens[1]));
            case "leader" -> node.leaderLinkUp(number(tokens[1]));
            case "cut" -> node.linkDown(number(tokens[1]));
            case "from" -> node.received(number(tokens[1]), message(tokens));
            case "free" -> freeBytes = number(tokens[1]);
            case "bytes" -> node.receiving(number(tokens[1]));

            case "appended" -> node.appended(zxid(tokens[1]));
            case "saved" -> node.epochsSaved(number(tokens[1]), number(tokens[2]));
            case "marked" -> node.unsyncedSaved(Unsynced.valueOf(tokens.length > 1 ? tokens[1] : "YES"));
            case "unmarked" -> node.unsyncedSaved(Unsynced.NO);
            case "diverged" -> node.dataDiverged();
            case "allow-repair" -> repairAllowed = true;
            case "truncated" -> node.truncated(zxid(tokens[1]));
            case "read" -> node.transactionRead(zxid(tokens[1]), tokens.length > 2 ? bytes(tokens[2]) : null);
            case "reloaded" -> node.stateReloaded();
            case "snapshot-members" -> node.snapshotMembers(membershipAt(tokens, 1));
            case "installed" -> node.snapshotInstalled(zxid(tokens[1]), true);
            case "empty-snapshot" -> node.snapshotWithoutData();
            case "keeps" -> effects.add(node.keepsReceived() ? "keeps what it receives" : "keeps nothing");
            case "transfer" ->
                node.transferLeadership(number(tokens[1]), outcome -> effects.add("transfer " + outcome));
            case "abandoned" -> node.snapshotAbandoned();
            case "snapshot-sent" -> node.snapshotSent(number(tokens[1]), zxid(tokens[2]));
            case "log-sent" -> node.logSent(number(tokens[1]));
            case "log-unreadable" -> node.logIsUnreadable(number(tokens[1]));
            case "log-long" -> node.logIsLong(number(tokens[1]), zxid(tokens[2]));
            case "purged" -> node.purged(zxid(tokens[1]));
            case "failed" -> node.storageFailed("disk full");
            case "propose" -> propose(zxid(tokens[1]), tokens.length > 2 ? Integer.parseInt(tokens[2]) : 1);
            case "reconfigure" -> {
                if (!node.propose(zxid(tokens[1]), reconfiguration(tokens, 1, 2))) {
                    effects.add("refused");
                }
            }
            case "sync" -> node.respond(ZabEffects.LOCAL, new QuorumMessage.Sync());
            case "sync-for" -> node.respond(number(tokens[1]), new QuorumMessage.Sync());
            case "forward" -> node.request(new QuorumMessage.Request(1, 1, 1, new byte[0], null));
            case "revalidate" -> node.request(new QuorumMessage.Revalidate(number(tokens[1]), 4000));
            case "revalidated" ->
                node.respond(number(tokens[1]), new QuorumMessage.Revalidated(number(tokens[2]), true));
            case "touched" -> node.touched(number(tokens[1]), 4000);
            case "renew" -> node.request(RENEW_LEASES);
            case "confirm" -> node.respond(LOCAL, LEASES_RENEWED);
            case "confirm-for" -> node.respond(number(tokens[1]), LEASES_RENEWED);
            case "look" ->
                effects.add(node.state() + " " + node.phase() + ", last " + text(node.lastZxid()) + ", committed "
                        + text(node.committedZxid()) + ", accepted " + node.acceptedEpoch() + ", current "
                        + node.currentEpoch());
            default -> throw new IllegalArgumentException("unknown event " + tokens[0]);
        }
    }

    private void createNode(String[] tokens) {
        server = tokens;
        int i = 3;
        while (i < tokens.length && isMember(tokens[i])) {
            i++;
        }
        Map<String, String> options = new TreeMap<>();
        for (; i + 1 < tokens.length; i += 2) {
            options.put(tokens[i], tokens[i + 1]);
        }
        freeBytes = Long.parseLong(options.getOrDefault("free", "0"));
        long after = zxid(options.getOrDefault("after", "0/0"));
        List<Long> ends = new ArrayList<>();
        for (String end : options.getOrDefault("log", "").split(",")) {
            if (!end.isEmpty()) {
                ends.add(zxid(end));
            }
        }
        long last = ends.isEmpty() ? after : ends.get(ends.size() - 1);
        membership = Membership.parse(members(tokens, 3) + hierarchy(options))
                .withVersion(zxid(options.getOrDefault("version", "0/0")));
        ZabSettings settings = ZabSettings.of(number(tokens[1]), 200, 10, 5)
                .withHeartbeatTimeout(Integer.parseInt(options.getOrDefault("heartbeat", "-1")))
                .withHistory(
                        4,
                        Long.parseLong(options.getOrDefault("memory", "1048576")),
                        Long.parseLong(options.getOrDefault("disk", "100")))
                .withBounds(
                        Long.parseLong(options.getOrDefault("link", "1000000")),
                        Long.parseLong(options.getOrDefault("counter", "1000000")))
                .withObserverMasters(options.containsKey("masters"))
                .withReconfig(options.containsKey("reconfig"));
        if (options.containsKey("shadow")) {
            settings = settings.withObserverLimits(new ObserverLimits(1, 1, 0, 0, true));
        } else if (options.containsKey("delay")) {
            settings = settings.withObserverLimits(new ObserverLimits(1, 1, 0, Integer.parseInt(options.get("delay"))));
        }
        StoredState stored = new StoredState(
                Long.parseLong(options.getOrDefault("accepted", "0")),
                Long.parseLong(options.getOrDefault("current", "0")),
                new History(after, last, ends),
                EmptyVote.valueOf(options.getOrDefault("empty", "ALWAYS")),
                Unsynced.valueOf(options.getOrDefault("unsynced", "NO")),
                committed(options.getOrDefault("committed", "0/0")),
                Long.parseLong(options.getOrDefault("origin", "0")),
                last == 0 ? FirstWrite.NO_ZXID : firstWrite(options.getOrDefault("write", "0/0")),
                Fork.valueOf(options.getOrDefault("forked", "NONE")),
                branches(options.getOrDefault("branches", "")),
                EpochIds.NONE,
                last,
                KnownMemberships.NONE,
                proposed);
        fencing = options.containsKey("fencing");
        floor = options.containsKey("committed");
        reconfig = options.containsKey("reconfig");
        node = new ZabNode(settings, membership, stored, 1, this, this);
    }

    private static long firstWrite(String text) {
        return text.equals("-") ? FirstWrite.NO_ZXID : zxid(text);
    }

    /** Parses branches such as a:1/5-1/9,b:1/10-1/12. */
    private static Branches branches(String text) {
        return Branches.parse(Pattern.compile("[0-9]+/[0-9]+")
                .matcher(text)
                .replaceAll(zxid -> Long.toHexString(zxid(zxid.group()))));
    }

    private static long committed(String text) {
        return text.equals("-") ? StoredState.UNMARKED : zxid(text);
    }

    private static boolean isMember(String token) {
        return token.matches("\\+?[0-9]+");
    }

    /** Returns the server lines for the ids that start at an index. An observer's id has a plus sign. */
    private static String members(String[] tokens, int from) {
        StringBuilder members = new StringBuilder();
        for (int i = from; i < tokens.length && isMember(tokens[i]); i++) {
            boolean observer = tokens[i].startsWith("+");
            String id = observer ? tokens[i].substring(1) : tokens[i];
            members.append("server.").append(id).append("=h").append(id).append(":1:2");
            members.append(observer ? ":observer" : "").append('\n');
        }
        return members.toString();
    }

    private static String hierarchy(Map<String, String> options) {
        StringBuilder lines = new StringBuilder();
        if (options.containsKey("groups")) {
            int id = 1;
            for (String group : options.get("groups").split(",")) {
                lines.append("group.").append(id++).append('=').append(group).append('\n');
            }
        }
        if (options.containsKey("weights")) {
            for (String weight : options.get("weights").split(",")) {
                lines.append("weight.").append(weight).append('\n');
            }
        }
        return lines.toString();
    }

    private static byte[] reconfiguration(String[] tokens, int zxid, int members) {
        byte[] text = members(tokens, members).getBytes(StandardCharsets.UTF_8);
        JuteWriter writer = new JuteWriter(256);
        Txn txn = new Txn.SetData(OpCode.RECONFIG, "/zookeeper/config", text, -1);
        TxnCodec.write(writer, new TxnHeader(1, 1, zxid(tokens[zxid]), 0), txn, null);
        return writer.toByteArray();
    }

    /** Advances the clock in steps of 10 ms, and calls the node's tick after each. */
    private void time(long millis) {
        for (long end = now + millis; now < end; ) {
            now += 10;
            node.tick(now);
        }
    }

    private void propose(long zxid, int bytes) {
        if (!node.propose(zxid, new byte[bytes])) {
            effects.add("refused");
        }
    }

    private ElectionNotification vote(String[] tokens) {
        boolean old = tokens.length > 9 && tokens[9].equals("format");
        return new ElectionNotification(
                PeerState.valueOf(tokens[2]),
                tokens[3].equals("-") ? Membership.NO_SERVER : number(tokens[3]),
                tokens[4].equals("-") ? Membership.NO_SERVER : zxid(tokens[4]),
                number(tokens[6]),
                tokens[8].equals("-") ? Membership.NO_SERVER : number(tokens[8]),
                old ? Integer.parseInt(tokens[10]) : ElectionNotification.CURRENT_VERSION,
                old ? null : config(tokens));
    }

    /**
     * Encodes the optional end of a vote: {@code members 2/2 1 2 3}, {@code branches a:1/5-1/9}, {@code needs-abstainers}, {@code has-run}, or
     * {@code origin 5 [write 1/2 [committed]]}. A vote that ends with {@code format 0} has that old format, and no such data.
     */
    private byte[] config(String[] tokens) {
        if (tokens.length > 9 && tokens[9].equals("branches")) {
            return new VoteText(
                            Set.of(),
                            branches(tokens[10]),
                            EpochIds.NONE,
                            new VotedMembership(membership, KnownMemberships.NONE),
                            null,
                            0,
                            "")
                    .encode();
        }
        if (tokens.length > 9 && tokens[9].equals("origin")) {
            FirstWrite write = new FirstWrite(
                    tokens.length > 12 ? firstWrite(tokens[12]) : FirstWrite.UNKNOWN_ZXID, tokens.length > 13);
            return new VoteText(
                            Set.of(),
                            Branches.NONE,
                            EpochIds.NONE,
                            new VotedMembership(membership, KnownMemberships.NONE),
                            write,
                            number(tokens[10]),
                            "")
                    .encode();
        }
        if (tokens.length > 9 && tokens[9].equals("has-run")) {
            return bytes(HAS_RUN + membership.text());
        }
        if (tokens.length > 9 && tokens[9].equals("needs-abstainers")) {
            return (NEEDS_ABSTAINERS + membership.text()).getBytes(StandardCharsets.UTF_8);
        }
        return bytes(tokens.length > 9 ? membershipAt(tokens, 10) : membership);
    }

    /** Parses a version and its members, such as {@code 10/1 1 2 3}. */
    private static Membership membershipAt(String[] tokens, int from) {
        return Membership.parse(members(tokens, from + 1)).withVersion(zxid(tokens[from]));
    }

    private static byte[] bytes(Membership membership) {
        return bytes(membership.text());
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private QuorumMessage message(String[] tokens) {
        return switch (tokens[2]) {
            case "FOLLOWERINFO" -> new QuorumMessage.FollowerInfo(number(tokens[4]), info(tokens));
            case "OBSERVERINFO" -> new QuorumMessage.ObserverInfo(number(tokens[4]), info(tokens));
            case "LEADERINFO" ->
                new QuorumMessage.LeaderInfo(
                        number(tokens[3]),
                        LearnerInfo.PROTOCOL_VERSION | (tokens.length > 4 ? LearnerInfo.SUPERVISION : 0));
            case "ACKEPOCH" -> new QuorumMessage.AckEpoch(zxid(tokens[3]), (int) number(tokens[5]));
            case "DIFF" -> new QuorumMessage.Diff(zxid(tokens[3]));
            case "TRUNC" -> new QuorumMessage.Trunc(zxid(tokens[3]));
            case "SNAP" -> new QuorumMessage.Snap(zxid(tokens[3]));
            case "NEWLEADER" ->
                new QuorumMessage.NewLeader(
                        number(tokens[3]), tokens.length > 4 ? bytes(membershipAt(tokens, 5)) : null);
            case "UPTODATE" -> new QuorumMessage.UpToDate();
            case "PROPOSAL" -> new QuorumMessage.Proposal(zxid(tokens[3]), new byte[] {1});
            case "RECONFIGURATION" -> new QuorumMessage.Proposal(zxid(tokens[3]), reconfiguration(tokens, 3, 4));
            case "ACTIVATE" -> new QuorumMessage.CommitAndActivate(zxid(tokens[3]), number(tokens[5]));
            case "INFORMANDACTIVATE" ->
                new QuorumMessage.InformAndActivate(zxid(tokens[3]), number(tokens[5]), reconfiguration(tokens, 3, 6));
            case "INFORM" ->
                new QuorumMessage.Inform(
                        zxid(tokens[3]),
                        tokens.length > 5
                                ? ByteBuffer.allocate(32)
                                        .putLong(20, number(tokens[5]))
                                        .array()
                                : new byte[] {1});
            case "COMMIT" -> new QuorumMessage.Commit(zxid(tokens[3]));
            case "ACK" -> new QuorumMessage.Ack(zxid(tokens[3]));
            case "PING" -> new QuorumMessage.Ping(zxid(tokens[3]));
            case "PONG" -> new QuorumMessage.Pong(zxid(tokens[3]), List.of());
            case "SYNC" -> new QuorumMessage.Sync();
            case "SESSIONFENCING" -> new QuorumMessage.SessionFencing(number(tokens[3]), List.of());
            case "RENEWLEASES" -> RENEW_LEASES;
            case "LEASESRENEWED" -> LEASES_RENEWED;
            case "HEARTBEAT" -> new QuorumMessage.Heartbeat(100);
            case "MEMBERUPDATE" -> new QuorumMessage.MemberUpdate(MemberInfo.unknown(1));
            case "MEMBERSTATES" -> new QuorumMessage.MemberStates(List.of());
            case "LEADERTRANSFER" -> new QuorumMessage.LeaderTransfer(number(tokens[3]));
            case "RELAYCHANNEL" -> new QuorumMessage.RelayChannel((int) number(tokens[3]));
            case "UNKNOWN" -> new QuorumMessage.Unknown(777);
            case "REQUEST" -> new QuorumMessage.Request(5, 1, (int) number(tokens[3]), new byte[0], null);
            case "REVALIDATE" -> new QuorumMessage.Revalidate(number(tokens[3]), 4000);
            case "REVALIDATED" -> new QuorumMessage.Revalidated(number(tokens[3]), true);
            default -> throw new IllegalArgumentException("unknown message " + tokens[2]);
        };
    }

    /** Parses {@code from 7 FOLLOWERINFO accepted 0 server 2 [version 1/1 | protocol HEX]}. */
    private LearnerInfo info(String[] tokens) {
        if (tokens.length > 8 && tokens[7].equals("protocol")) {
            return new LearnerInfo(number(tokens[6]), Integer.parseInt(tokens[8], 16), 0);
        }
        long version = tokens.length > 8 ? zxid(tokens[8]) : 0;
        int flags = fencing ? LearnerInfo.SESSION_FENCING : 0;
        return new LearnerInfo(number(tokens[6]), LearnerInfo.PROTOCOL_VERSION | flags, version);
    }

    // ---- effects

    @Override
    public void sendVote(long serverId, ElectionNotification vote) {
        String text = vote.config() == null ? "" : new String(vote.config(), StandardCharsets.UTF_8);
        effects.add("vote to " + serverId + ": " + vote.state() + " " + name(vote.leader()) + " " + text(vote.zxid())
                + " round " + vote.round() + " epoch " + name(vote.peerEpoch()) + config(vote.config())
                + (text.contains(NEEDS_ABSTAINERS) ? " needs-abstainers" : "")
                + (text.contains(HAS_RUN) ? " has-run" : "")
                + (text.contains("#lacksRun\n") ? " lacks-run" : ""));
    }

    @Override
    public void connectElection(long serverId) {
        effects.add("connect election " + serverId);
    }

    @Override
    public void connectLeader(long link, long serverId) {
        effects.add("connect leader " + serverId + " as " + link);
    }

    @Override
    public void send(long link, QuorumMessage message) {
        byte[] config = message instanceof QuorumMessage.NewLeader newLeader ? newLeader.config() : null;
        effects.add("to " + link + ": " + text(message) + config(config));
    }

    /** Formats the membership in a message if reconfiguration is enabled. */
    private String config(byte @Nullable [] config) {
        if (!reconfig || config == null) {
            return "";
        }
        Membership sent = Membership.parse(new String(config, StandardCharsets.UTF_8));
        return " members " + sent.members().keySet() + " version " + text(sent.version());
    }

    @Override
    public void duplicateRefused(long serverId, long keptLink, long refusedLink) {
        effects.add("server " + serverId + " runs on the links " + keptLink + " and " + refusedLink);
    }

    @Override
    public void linkReplaced(long serverId, long oldLink, long newLink) {
        effects.add("server " + serverId + " has moved from link " + oldLink + " to " + newLink);
    }

    @Override
    public void closeLink(long link, String reason) {
        effects.add("close " + link + ": " + reason);
    }

    @Override
    public boolean reserveBacklog(long bytes) {
        if (bytes > freeBytes) {
            return false;
        }
        effects.add("reserve " + bytes);
        return true;
    }

    @Override
    public void sendLog(long link, long afterZxid, long throughZxid) {
        effects.add("to " + link + ": the log after " + text(afterZxid) + " through " + text(throughZxid));
    }

    @Override
    public void sendSnapshot(long link, long atLeastZxid, boolean blocks) {
        effects.add("to " + link + ": SNAP of at least " + text(atLeastZxid));
    }

    @Override
    public void append(long zxid, byte[] record) {
        effects.add("append " + text(zxid));
    }

    @Override
    public void saveEpochs(long acceptedEpoch, long currentEpoch) {
        effects.add("save epochs " + acceptedEpoch + " " + currentEpoch);
    }

    @Override
    public void saveUnsynced(Unsynced unsynced) {
        effects.add(
                switch (unsynced) {
                    case NO -> "remove the mark";
                    case PART -> "mark as having a part";
                    case YES -> "mark as unsynced";
                    case DAMAGED -> "mark as damaged";
                });
    }

    @Override
    public void saveCommitted(long zxid, long origin) {
        if (floor) {
            effects.add("save committed " + text(zxid) + " origin " + name(origin));
        }
    }

    @Override
    public void truncate(long zxid) {
        effects.add("truncate after " + text(zxid));
    }

    @Override
    public void replay(long zxid) {
        effects.add("replay " + text(zxid));
    }

    @Override
    public void reload() {
        effects.add("reload");
    }

    @Override
    public void installSnapshot(long link, long zxid) {
        effects.add("install snapshot " + text(zxid) + " from " + link);
    }

    @Override
    public void commit(long zxid) {
        effects.add("commit " + text(zxid));
    }

    @Override
    public void roleChanged(PeerState role, long epoch, long leader) {
        effects.add("role " + role + " epoch " + epoch + " leader " + name(leader));
    }

    @Override
    public void deliver(long link, QuorumMessage message) {
        if (message instanceof QuorumMessage.Request request) {
            effects.add("request " + request.opCode() + " of " + link);
        } else if (message instanceof QuorumMessage.Sync) {
            effects.add("synced");
        } else if (message instanceof QuorumMessage.Pong pong) {
            effects.add("touched by " + link + ": " + pong.sessions().size());
        } else if (message instanceof QuorumMessage.Revalidate request) {
            effects.add("revalidate " + request.sessionId() + " of " + link);
        } else if (message instanceof QuorumMessage.Revalidated response) {
            effects.add("revalidated " + response.sessionId() + " " + response.valid());
        } else if (message instanceof QuorumMessage.SessionFencing announced && fencing) {
            effects.add("fencing after epoch " + announced.previousEpoch());
        } else if (message == RENEW_LEASES) {
            effects.add("leases requested by " + link);
        } else if (message == LEASES_RENEWED) {
            effects.add("leases renewed");
        }
    }

    @Override
    public void discardHistory() {
        effects.add("discard the history");
    }

    @Override
    public boolean maySetDataAside() {
        return repairAllowed;
    }

    @Override
    public void repairRefused(String reason) {
        effects.add("keep the data: " + reason);
    }

    @Override
    public void setDataAside() {
        effects.add("set the data aside");
    }

    @Override
    public void membershipChanged(Membership changed) {
        effects.add("members " + changed.members().keySet() + " version " + text(changed.version()));
    }

    @Override
    public void abstains(long serverId) {
        effects.add("abstains because of " + serverId);
    }

    @Override
    public void awaitsRest() {
        effects.add("awaits the rest");
    }

    @Override
    public void keepsHistory(long serverId, String reason) {
        effects.add("keeps its history: " + reason);
    }

    @Override
    public void stopped(String reason) {
        effects.add("stopped: " + reason);
    }
}
