package io.zookit.health;

import io.zookit.health.MemberStatus.Field;
import io.zookit.health.MemberStatus.Role;
import io.zookit.wire.Endpoint;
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
        MemberState state = Objects.requireNonNullElse(report.get(Field.STATE), MemberState.UNKNOWN);
        return new Observation(report.get(Field.ID), address, state, detail, CertificateFault.NONE, report);
    }

    /** Returns the observation of a member that has not responded. */
    static Observation failed(@Nullable Endpoint address, MemberState state, String detail) {
        MemberStatus empty = MemberStatus.builder().build();
        return new Observation(null, address, state, MemberStatus.printable(detail), CertificateFault.NONE, empty);
    }

    /** Returns the observation of a member whose probe has failed. */
    static Observation failed(@Nullable Endpoint address, ProbeException failure) {
        MemberState state =
                switch (failure.kind()) {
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
        return result == WriteCheck.Result.NOT_CHECKED || !serves() ? this : with(Field.WRITE, result);
    }

    <T> Observation with(Field<T> field, T value) {
        MemberStatus changed = report.toBuilder().set(field, value).build();
        return new Observation(id, address, state, detail, certificateFault, changed);
    }

    boolean awaitsOperator() {
        return report.has(Field.WAIT_REASON) && !report.waitsFor(WaitReason.ELECTING, WaitReason.SYNCHRONIZING);
    }

    /** Returns false if this server reports another leader. */
    boolean mayFollow(Observation leader) {
        Long named = report.get(Field.LEADER);
        return named == null || named.equals(leader.id);
    }

    boolean responded() {
        return report.has(Field.STATE);
    }

    boolean serves() {
        return state == MemberState.SERVING;
    }

    boolean hasRole(Role role) {
        return serves() && report.is(Field.ROLE, role);
    }

    /** Returns whether the member rejected the probe for a reason that other clients may not share. */
    boolean mayServeOthers() {
        return state == MemberState.UNKNOWN && certificateFault != CertificateFault.OUT_OF_DATE;
    }

    // Written by hand because the first call of a record's generated equals or hashCode takes 20 ms or more.
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Observation that
                && Objects.equals(id, that.id)
                && Objects.equals(address, that.address)
                && state == that.state
                && Objects.equals(detail, that.detail)
                && certificateFault == that.certificateFault
                && report.equals(that.report);
    }

    @Override
    public int hashCode() {
        return Objects.hash(id, address, state, detail, certificateFault, report);
    }
}
