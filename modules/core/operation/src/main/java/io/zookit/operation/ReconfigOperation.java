package io.zookit.operation;

import io.zookit.model.ErrorCode;
import io.zookit.model.Id;
import io.zookit.model.OpCode;
import io.zookit.model.Permissions;
import io.zookit.model.Txn;
import io.zookit.model.ZnodePath;
import io.zookit.spi.consensus.MembershipAnswer;
import io.zookit.spi.consensus.MembershipRequest;
import io.zookit.tree.Outcome;
import io.zookit.tree.PendingZnode;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;

/**
 * The reconfig operation, which changes the membership of an ensemble. Its transaction writes
 * {@code /zookeeper/config}, and the consensus adopts that configuration. The permission check runs after all other
 * validation, because clients expect validation errors to take precedence.
 */
final class ReconfigOperation implements WriteOperation<ReconfigOperation.Reconfig> {
    /**
     * A reconfig request.
     *
     * @param wish the requested membership change
     */
    record Reconfig(MembershipRequest wish) implements RequestBody {}

    @Override
    public OpCode code() {
        return OpCode.RECONFIG;
    }

    @Override
    public Reconfig decode(JuteReader body) {
        return new Reconfig(
                new MembershipRequest(body.readString(), body.readString(), body.readString(), body.readLong()));
    }

    @Override
    public boolean isAuthorized(Reconfig request, AccessCheck check, List<Id> identities) {
        return check.isAuthorized(ZnodePath.CONFIG, Permissions.WRITE, identities);
    }

    @Override
    public Txn prepare(Reconfig request, PrepareContext context) {
        MembershipAnswer answer =
                context.members().respond(request.wish(), context.header().zxid());
        PendingZnode config = context.pending().find(ZnodePath.CONFIG);
        if (answer instanceof MembershipAnswer.Refused refused) {
            if (refused.error() != ErrorCode.RECONFIG_DISABLED
                    && config != null
                    && context.allows(ZnodePath.CONFIG, config.acl(), Permissions.WRITE)) {
                context.members().refusedDespitePermission(request.wish());
            }
            return Rejection.of(refused.error());
        }
        if (config == null) {
            return Rejection.of(ErrorCode.NO_NODE);
        }
        if (!context.allows(ZnodePath.CONFIG, config.acl(), Permissions.WRITE)) {
            return Rejection.of(ErrorCode.NO_AUTH);
        }
        String members = ((MembershipAnswer.Proposable) answer).text();
        return new Txn.SetData(OpCode.RECONFIG, ZnodePath.CONFIG, members.getBytes(StandardCharsets.UTF_8), -1);
    }

    /** Writes the same response as a getData of the config znode. */
    @Override
    public void writeResponse(Reconfig request, Txn txn, Outcome outcome, JuteWriter response) {
        response.writeBuffer(((Txn.SetData) txn).data());
        response.writeStat(Objects.requireNonNull(outcome.stat(), "a znode that was written has a stat"));
    }
}
