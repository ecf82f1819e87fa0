package io.zookit.cli.ensemble;

import static io.zookit.cli.common.EnsembleAccess.refusal;

import io.zookit.cli.common.EnsembleAccess;
import io.zookit.cli.common.ToolException;
import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.health.EnsembleStatus.Member;
import io.zookit.memberstatus.MemberStatus.Role;
import io.zookit.model.ErrorCode;
import io.zookit.model.ReloadReport;
import io.zookit.wire.Endpoint;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An administrative session whose control requests act on one member. The member's address may be that of a gateway or
 * a load balancer, so each request names the member. If the session has reached another one, the request fails with a
 * {@link ToolException}, and nothing is changed.
 */
final class MemberSession implements AutoCloseable {
    private final Client client;
    private final Endpoint address;
    /** {@code null} for a standalone server. */
    private final @Nullable Long serverId;

    MemberSession(Client client, Endpoint address, @Nullable Long serverId) {
        this.client = client;
        this.address = address;
        this.serverId = serverId;
    }

    /** Starts to open a session, and refuses to continue unless the member accepts administrative requests. */
    static MemberSession open(EnsembleAccess ensemble, Member member) {
        Endpoint address = controlAddress(member);
        return new MemberSession(ensemble.connect(List.of(address)), address, member.id());
    }

    /** Returns the address of a member, and refuses to continue unless it accepts administrative requests there. */
    static Endpoint controlAddress(Member member) {
        if (!member.report().responded() || member.address() == null) {
            throw refusal("Cannot connect to " + member.name() + ": " + member.detail() + ".");
        }
        boolean standalone = member.report().role() == Role.STANDALONE;
        if (!standalone && !MemberDrain.isSupported(member)) {
            throw refusal("This command is not supported by " + member.name() + ", which runs version "
                    + member.report().software().version() + ".");
        }
        return member.address();
    }

    CompletableFuture<Boolean> drain(boolean draining) {
        return send(id -> client.drain(id, draining), () -> client.drain(draining));
    }

    CompletableFuture<Boolean> transferLeadership(long target) {
        return send(id -> client.transferLeadership(id, target), () -> client.transferLeadership(target));
    }

    CompletableFuture<ReloadReport> reload(boolean dryRun) {
        return send(id -> client.reload(id, dryRun), () -> client.reload(dryRun));
    }

    private <T> CompletableFuture<T> send(
            LongFunction<CompletableFuture<T>> named, Supplier<CompletableFuture<T>> unnamed) {
        if (serverId == null) {
            return unnamed.get();
        }
        long id = serverId;
        return named.apply(id).exceptionallyCompose(failure -> {
            Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
            ErrorCode code = cause instanceof ClientException refused ? refused.code() : null;
            boolean elsewhere = code == ErrorCode.UNIMPLEMENTED || code == ErrorCode.BAD_ARGUMENTS;
            return CompletableFuture.failedFuture(elsewhere ? wrongMember(id) : failure);
        });
    }

    private ToolException wrongMember(long id) {
        return refusal("The request for server " + id + " reached another member, which did not execute it. "
                + address + " appears to be a gateway or a load balancer. Specify the address of server " + id
                + " itself.");
    }

    @Override
    public void close() {
        client.close();
    }
}
