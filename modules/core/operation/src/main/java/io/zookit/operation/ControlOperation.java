package io.zookit.operation;

import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.model.ReloadReport;
import io.zookit.model.ZnodePath;
import io.zookit.tree.Znode;
import io.zookit.wire.ControlRequest;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.MemberQuery;
import io.zookit.wire.ReloadReportCodec;
import java.util.Objects;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Handles an operator's request to query, drain or reload a server, or to transfer the leadership ({@link ControlRequest}). The request acts
 * on the server that receives it, unless it names another one, and creates no transaction. Like a reconfiguration, it requires write permission on
 * {@code /zookeeper/config}. Some queries also {@linkplain MemberQuery#requiresSuperuser require the superuser}.
 */
record ControlOperation(MemberControl member, ReloadControl reloads, QueryControl queries)
        implements ReadOperation<ControlOperation.Control> {
    /** @param serverId the only member that may execute the request, or empty for any server */
    record Control(
            int action,
            long argument,
            OptionalLong serverId,
            @Nullable MemberQuery query) implements RequestBody {}

    @Override
    public OpCode code() {
        return OpCode.NOTIFICATION;
    }

    @Override
    public Control decode(JuteReader body) {
        int action = body.readInt();
        long argument = body.readLong();
        boolean named = (action & ControlRequest.NAMES_MEMBER) != 0;
        return new Control(
                action & ~ControlRequest.NAMES_MEMBER,
                argument,
                named ? OptionalLong.of(body.readLong()) : OptionalLong.empty(),
                (action & ~ControlRequest.NAMES_MEMBER) == ControlRequest.QUERY ? MemberQuery.read(body) : null);
    }

    @Override
    public ErrorCode respond(Control request, ReadContext context, JuteWriter response) {
        Znode config = context.find(ZnodePath.CONFIG);
        Caller caller = context.caller();
        MemberQuery query = request.query();
        boolean isOperator = config != null && context.access().mayOperate(config.acl(), caller.identities());
        if (!isOperator
                || (query != null && query.requiresSuperuser() && !AccessControl.isSuper(caller.identities()))) {
            if (query != null) {
                queries.denied(query, caller);
            }
            return ErrorCode.NO_AUTH;
        }
        if (request.serverId().isPresent() && !member.hasId(request.serverId().getAsLong())) {
            return ErrorCode.BAD_ARGUMENTS;
        }
        long argument = request.argument();
        return switch (request.action()) {
            case ControlRequest.TRANSFER_LEADERSHIP -> member.transferLeadership(argument, caller);
            case ControlRequest.DRAIN ->
                argument == 0 || argument == 1 ? member.drain(argument == 1, caller) : ErrorCode.BAD_ARGUMENTS;
            case ControlRequest.RELOAD -> startReload(argument, caller, response);
            case ControlRequest.RELOAD_RESULT -> writeReport(argument, response);
            case ControlRequest.QUERY ->
                writeId(queries.start(argument, Objects.requireNonNull(query), caller), response);
            case ControlRequest.QUERY_RESULT -> {
                response.writeBuffer(queries.takeResult(argument, caller));
                yield ErrorCode.OK;
            }
            default -> ErrorCode.UNIMPLEMENTED;
        };
    }

    private ErrorCode startReload(long argument, Caller caller, JuteWriter response) {
        if (argument != 0 && argument != 1) {
            return ErrorCode.BAD_ARGUMENTS;
        }
        return writeId(reloads.start(argument == 1, caller), response);
    }

    private static ErrorCode writeId(OptionalLong id, JuteWriter response) {
        id.ifPresent(response::writeLong);
        return id.isPresent() ? ErrorCode.OK : ErrorCode.THROTTLED_OP;
    }

    private ErrorCode writeReport(long id, JuteWriter response) {
        ReloadReport report = reloads.report(id);
        response.writeBoolean(report != null);
        if (report != null) {
            ReloadReportCodec.write(response, report);
        }
        return ErrorCode.OK;
    }
}
