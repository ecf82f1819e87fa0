package io.zookit.pipeline;

import io.zookit.pipeline.member.state.MoveLog;

/** Lets relays move their sessions to and from one member. The module {@code session-moves} provides it. The defaults move nothing. */
public interface SessionMoves {
    SessionMoves NONE = new SessionMoves() {};

    /** The service of the module. */
    interface Provider {
        Provider OMITTED = new Provider() {};

        default SessionMoves forMember() {
            return NONE;
        }

        /** Returns the relays of a standalone server, which use the protocol but stay where they are. */
        default Relays forStandalone(RelayParts parts, GatewayTrust trust) {
            return Relays.NONE;
        }
    }

    /** Returns the history that the member keeps, starting with its recovery. */
    default MoveLog log() {
        return MoveLog.NONE;
    }

    default Relays createRelays(RelayParts parts, MemberPipeline member, GatewayTrust trust) {
        return Relays.NONE;
    }
}
