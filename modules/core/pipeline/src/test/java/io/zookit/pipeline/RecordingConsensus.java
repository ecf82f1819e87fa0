package io.zookit.pipeline;

import io.zookit.model.OpCode;
import io.zookit.spi.consensus.EnsembleConsensus;
import io.zookit.spi.consensus.EnsembleFacts;
import io.zookit.spi.consensus.ForwardedRequest;
import io.zookit.spi.consensus.MembershipAnswer;
import io.zookit.spi.consensus.MembershipRequest;
import io.zookit.spi.consensus.Replica;
import io.zookit.spi.consensus.TouchedSession;
import io.zookit.wire.JuteReader;
import io.zookit.wire.LoggedTxn;
import io.zookit.wire.TxnCodec;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** A consensus that writes down what it is asked to do, one line each. */
public final class RecordingConsensus implements EnsembleConsensus {
    private final List<String> calls = new ArrayList<>();
    private ForwardedRequest lastForwarded;

    /** What was asked since the last time. */
    public List<String> drainCalls() {
        List<String> lines = List.copyOf(calls);
        calls.clear();
        return lines;
    }

    private static String session(long sessionId) {
        return " 0x" + Long.toHexString(sessionId);
    }

    public RecordingConsensus() {}

    /** Returns the newest request that was forwarded to the leader. */
    public ForwardedRequest lastForwarded() {
        return lastForwarded;
    }

    @Override
    public void start(Replica replica, long lastZxid) {}

    @Override
    public void propose(long zxid, byte[] record) {
        LoggedTxn logged = TxnCodec.read(JuteReader.of(record));
        calls.add("propose " + logged.txn().getClass().getSimpleName()
                + session(logged.header().sessionId()));
    }

    @Override
    public void forward(ForwardedRequest request) {
        OpCode code = OpCode.ofCode(request.opCode());
        calls.add("forward " + (code == null ? "MOVE" : code) + session(request.sessionId()));
        lastForwarded = request;
    }

    @Override
    public void touched(long sessionId, int timeoutMillis) {
        calls.add("touched" + session(sessionId));
    }

    @Override
    public void revalidate(long sessionId, int timeoutMillis) {
        calls.add("revalidate" + session(sessionId));
    }

    @Override
    public void revalidated(long learner, long sessionId, boolean valid) {
        calls.add("revalidated" + session(sessionId) + " " + valid);
    }

    @Override
    public void sync() {}

    @Override
    public void syncFor(long learner) {}

    @Override
    public void renewLeases(List<TouchedSession> sessions) {
        calls.add("renew"
                + sessions.stream().map(each -> session(each.sessionId())).collect(Collectors.joining()));
    }

    @Override
    public void confirmLeasesFor(long learner, List<Long> refused) {
        calls.add("confirm for " + learner + " without " + refused);
    }

    @Override
    public void confirmLeases(List<Long> refused) {
        calls.add("confirm without " + refused);
    }

    @Override
    public MembershipAnswer changeMembers(MembershipRequest request, long zxid) {
        throw new AssertionError("the members are not to be changed");
    }

    @Override
    public void facts(Consumer<EnsembleFacts> consumer) {}

    @Override
    public void stateReloaded() {}

    @Override
    public void snapshotTaken() {}

    @Override
    public void logged(long zxid) {}

    @Override
    public String mode() {
        return "recording";
    }

    @Override
    public void close() {}
}
