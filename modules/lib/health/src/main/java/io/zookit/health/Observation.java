package io.zookit.health;

import io.zookit.memberstatus.CertificateFault;
import io.zookit.memberstatus.MemberState;
import io.zookit.memberstatus.MemberStatus;
import io.zookit.memberstatus.MemberStatus.Checks;
import io.zookit.memberstatus.MemberStatus.Note;
import io.zookit.memberstatus.MemberStatus.Role;
import io.zookit.memberstatus.MemberStatusCodec;
import io.zookit.memberstatus.ProbeException;
import io.zookit.memberstatus.WriteCheck;
import io.zookit.wire.Endpoint;
import io.zookit.wire.JoinFailure;
import io.zookit.wire.WaitReason;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The result of probing one member.
 *
 * @param id the server id, or {@code null} if the address could not be assigned to a member
 * @param address the client address, or {@code null} if it is not known
 * @param detail an explanation of the state, or {@code null}
 * @param report the fields that the member has reported; none if it did not respond
 */
record Observation(
        @Nullable Long id,
        @Nullable Endpoint address,
        MemberState state,
        @Nullable String detail,
        CertificateFault certificateFault,
        MemberStatus report) {
    /** Returns the observation of a member that has responded. */
    static Observation of(Endpoint address, MemberStatus report, @Nullable String detail) {
        MemberState state = Objects.requireNonNullElse(report.state(), MemberState.UNKNOWN);
        return new Observation(report.id(), address, state, detail, CertificateFault.NONE, report);
    }

    /** Returns the observation of a member that has not responded. */
    static Observation failed(@Nullable Endpoint address, MemberState state, String detail) {
        MemberStatus empty = MemberStatus.empty();
        return new Observation(null, address, state, MemberStatusCodec.printable(detail), CertificateFault.NONE, empty);
    }

    /** Returns the observation of a member whose probe has failed. */
    static Observation failed(@Nullable Endpoint address, ProbeException failure) {
        MemberState state = switch (failure.kind()) {
            case REFUSED -> MemberState.DOWN;
            case NO_CONNECTION, NO_RESPONSE -> MemberState.UNREACHABLE;
            case REJECTED -> MemberState.UNKNOWN;
        };
        return failed(address, state, String.valueOf(failure.getMessage())).withFault(failure.certificateFault());
    }

    Observation withFault(CertificateFault fault) {
        return new Observation(id, address, state, detail, fault, report);
    }

    Observation withId(@Nullable Long member) {
        return new Observation(member, address, state, detail, certificateFault, report);
    }

    Observation withWrite(WriteCheck.Result result) {
        return result == WriteCheck.Result.NOT_CHECKED || !serves()
                ? this
                : with(report.checks().with(result));
    }

    Observation with(JoinFailure cause) {
        return with(report.checks().with(cause));
    }

    Observation with(Note note) {
        return with(report.checks().with(note));
    }

    private Observation with(Checks checks) {
        return new Observation(id, address, state, detail, certificateFault, report.with(checks));
    }

    /** Returns this observation of a server that is not the member with its id. */
    Observation asDuplicate() {
        MemberStatus named = report.withIdentity(id, report.config(), report.details());
        return new Observation(null, address, state, detail, certificateFault, named).with(JoinFailure.DUPLICATE_ID);
    }

    boolean awaitsOperator() {
        return report.waiting() != null && !report.waitsFor(WaitReason.ELECTING, WaitReason.SYNCHRONIZING);
    }

    /** Returns false if this server reports another leader. */
    boolean mayFollow(Observation leader) {
        Long named = report.details().leader();
        return named == null || named.equals(leader.id);
    }

    boolean responded() {
        return report.responded();
    }

    boolean serves() {
        return state == MemberState.SERVING;
    }

    boolean hasRole(Role role) {
        return serves() && report.role() == role;
    }

    /** Returns whether the member rejected the probe for a reason that other clients may not share. */
    boolean mayServeOthers() {
        return state == MemberState.UNKNOWN && certificateFault != CertificateFault.OUT_OF_DATE;
    }

    // Written by hand because the first call of a record's generated equals or hashCode takes 20 ms or more.
    @Override
    @SuppressWarnings("ReferenceEquality") // Each response is an observation of its own.
    public boolean equals(@Nullable Object other) {
        return other instanceof Observation that
                && Objects.equals(id, that.id)
                && Objects.equals(address, that.address)
                && state == that.state
                && Objects.equals(detail, that.detail)
                && certificateFault == that.certificateFault
                && report == that.report;
    }

    @Override
    public int hashCode() {
        return Objects.hash(id, address, state, detail, certificateFault);
    }
}
