package io.zookit.health;

import io.zookit.memberstatus.CertificateFault;
import io.zookit.memberstatus.EnsembleConfig;
import io.zookit.memberstatus.MemberState;
import io.zookit.memberstatus.MemberStatus;
import io.zookit.memberstatus.MemberStatus.Checks;
import io.zookit.memberstatus.MemberStatus.Note;
import io.zookit.memberstatus.MemberStatus.Role;
import io.zookit.memberstatus.MemberStatusCodec;
import io.zookit.memberstatus.Network;
import io.zookit.memberstatus.ProbeException;
import io.zookit.memberstatus.SrvrResponse;
import io.zookit.wire.Endpoint;
import java.util.Objects;
import java.util.Optional;

/**
 * Queries the status of one server. The first command is {@code srvr}, which every server allows and whose response
 * identifies the implementation. This avoids sending a Zookit-specific command to a serving Apache ZooKeeper server,
 * which would log it as a protocol error. Thread-safe.
 */
final class MemberProbe {
    private final Network network;
    private final MembershipLookup lookup;

    MemberProbe(Network network, MembershipLookup lookup) {
        this.network = network;
        this.lookup = lookup;
    }

    /**
     * Queries the server at an address.
     *
     * @throws ProbeException if it does not respond like a ZooKeeper server
     */
    Observation query(Endpoint server) throws ProbeException {
        SrvrResponse srvr = new SrvrResponse(network.request(server, "srvr"));
        String version = srvr.version();
        if (!srvr.isValid()) {
            throw new ProbeException(ProbeException.Kind.REJECTED, rejectionReason(srvr));
        }
        Optional<String> progress = srvr.progress();
        if (progress.isPresent()) {
            boolean isStandby = progress.get().equals(SrvrResponse.STANDBY);
            MemberStatus waiting =
                    MemberStatusCodec.of(isStandby ? MemberState.STANDBY : MemberState.STARTING, null, null);
            return Observation.of(server, waiting, MemberStatusCodec.printable(progress.get()));
        }
        Optional<MemberStatus> extended = version == null || srvr.isZookit()
                ? MemberStatus.parse(tryCommand(server, MemberStatus.COMMAND))
                : Optional.empty();
        MemberStatus report = extended.isPresent() ? extended.get() : standard(server, srvr);
        return Observation.of(server, withIdentity(server, report), null);
    }

    /**
     * Replaces the observation of a member that runs but cannot be probed or withholds its details, if another member relays its status.
     *
     * @param inMember whether the caller is a member. The others would withhold the same details from a tool, and audit its denied query
     */
    Observation relayed(Observation seen, boolean inMember) {
        Long id = seen.id();
        Endpoint address = seen.address();
        // Only Zookit reports an epoch.
        boolean withholds =
                seen.report().epoch() != null && seen.report().config().isEmpty();
        if (id == null || address == null || !(seen.mayServeOthers() || (inMember && withholds))) {
            return seen;
        }
        // A member need not be able to probe the others. For a tool, the failure shows what the member's clients get.
        String detail = !inMember || seen.certificateFault() == CertificateFault.REVOKED ? seen.detail() : null;
        return lookup.relayed(id)
                .map(report -> Observation.of(address, report, detail).withFault(seen.certificateFault()))
                .orElse(seen);
    }

    private String rejectionReason(SrvrResponse response) {
        if (response.isRefused()) {
            return "srvr is not in 4lw.commands.whitelist";
        }
        return network.isSecure()
                ? "no valid response; the server may require a client certificate, or maxClientCnxns is reached"
                : "no valid response; the port may require TLS, or maxClientCnxns is reached";
    }

    /** Sends a command that the server may lack, in which case it closes the connection and the result is empty. */
    private String tryCommand(Endpoint server, String command) throws ProbeException {
        try {
            return network.request(server, command);
        } catch (ProbeException failure) {
            if (failure.kind() == ProbeException.Kind.REJECTED) {
                return "";
            }
            throw failure;
        }
    }

    /** Builds the report from ZooKeeper's own commands, as far as the whitelist allows them. */
    private MemberStatus standard(Endpoint server, SrvrResponse srvr) throws ProbeException {
        return srvr.hasLeader()
                ? MemberStatusCodec.decode(srvr, tryCommand(server, "conf"), tryCommand(server, "mntr"))
                : MemberStatusCodec.decode(srvr, "", "");
    }

    /** Adds the membership and the server id, by a {@link MembershipLookup}, to the report of a serving member that lacks them. */
    private MemberStatus withIdentity(Endpoint server, MemberStatus report) {
        boolean inEnsemble = report.state() == MemberState.SERVING && report.role() != Role.STANDALONE;
        if (!inEnsemble || report.config().isPresent()) {
            return report;
        }
        Optional<MembershipLookup.Identity> found = lookup.identify(server);
        if (found.isEmpty()) {
            return report;
        }
        Optional<EnsembleConfig> config = EnsembleConfig.parse(found.get().config());
        long idByte = found.get().idByte();
        Long id = report.id() != null
                ? report.id()
                : config.map(members -> members.idWithLowByte(idByte)).orElse(idByte);
        MemberStatus complete = found.get().details();
        // Behind a load balancer, the session may have reached another member.
        MemberStatus source = complete != null && Objects.equals(complete.id(), report.id()) ? complete : report;
        MemberStatus completed = report.withIdentity(id, config, source.details());
        // A report without an epoch comes from Apache ZooKeeper, whose config znode may be outdated.
        return report.epoch() == null ? completed.with(Checks.NONE.with(Note.UNVERIFIED_LINES)) : completed;
    }
}
