package io.zookit.memberstatus;

import io.zookit.memberstatus.MemberStatus.Checks;
import io.zookit.memberstatus.MemberStatus.Conditions;
import io.zookit.memberstatus.MemberStatus.Console;
import io.zookit.memberstatus.MemberStatus.Data;
import io.zookit.memberstatus.MemberStatus.Details;
import io.zookit.memberstatus.MemberStatus.Digest;
import io.zookit.memberstatus.MemberStatus.Drain;
import io.zookit.memberstatus.MemberStatus.Integrity;
import io.zookit.memberstatus.MemberStatus.Peer;
import io.zookit.memberstatus.MemberStatus.Release;
import io.zookit.memberstatus.MemberStatus.Revocations;
import io.zookit.memberstatus.MemberStatus.Role;
import io.zookit.memberstatus.MemberStatus.Service;
import io.zookit.memberstatus.MemberStatus.Setting;
import io.zookit.memberstatus.MemberStatus.Software;
import io.zookit.memberstatus.MemberStatus.Waiting;
import io.zookit.model.Escapes;
import io.zookit.wire.Endpoint;
import io.zookit.wire.Fork;
import io.zookit.wire.JoinFailure;
import io.zookit.wire.Wait;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Converts between a {@link MemberStatus} and the response to {@code memb}, which has one {@code key=value} line for each reported value. The keys
 * and their values are a wire format between releases. The decoder ignores unknown keys, unknown constants and malformed values.
 */
public final class MemberStatusCodec {
    private static final Pattern MEMBER_ID = Pattern.compile("(?m)^(-?[0-9]+)");
    private static final Pattern ELECTION =
            Pattern.compile("(-?[0-9]{1,18}),(?:running|([0-9]{1,18}),([0-9]{1,18}),(won|lost)),(.*)");

    private final Map<String, String> values = new LinkedHashMap<>();

    private MemberStatusCodec() {}

    /** Replaces control characters, so that text from the network cannot forge lines or control a terminal. */
    public static String printable(String text) {
        return Escapes.mask(text, Integer.MAX_VALUE);
    }

    static <T extends Enum<T>> @Nullable T constant(T[] constants, @Nullable String text) {
        return Stream.of(constants)
                .filter(each -> Objects.equals(MemberStatus.text(each), text))
                .findFirst()
                .orElse(null);
    }

    static MemberStatus decode(String text) {
        MemberStatusCodec in = new MemberStatusCodec();
        text.lines().forEach(line -> in.putLine("", line));
        return in.readStatus();
    }

    /** Returns a status that has only a state, a role and an epoch. */
    public static MemberStatus of(@Nullable MemberState state, @Nullable Role role, @Nullable Long epoch) {
        MemberStatusCodec in = new MemberStatusCodec();
        in.put("state", state);
        in.put("role", role);
        in.put("epoch", epoch);
        return in.readStatus();
    }

    /** Decodes the responses to ZooKeeper's own commands. That of a command that the whitelist lacks yields no values. */
    public static MemberStatus decode(SrvrResponse srvr, String conf, String mntr) {
        MemberStatusCodec in = new MemberStatusCodec();
        Integer connections = srvr.connections();
        String mismatches = SrvrResponse.find("zk_digest_mismatches_count\\s+([0-9]+).*", mntr);
        in.put("state", srvr.hasLeader() ? MemberState.SERVING : MemberState.LEADERLESS);
        in.put("role", srvr.mode());
        in.put("version", srvr.version());
        in.put("zxid", srvr.zxid());
        // The count includes the connection of this query.
        in.put("clients", connections == null ? null : Math.max(0, connections - 1));
        in.put("znodes", SrvrResponse.find("Node count: ([0-9]+)", srvr.text()));
        in.put("log_stall_millis", SrvrResponse.find("Log hangs for: ([0-9]+) ms", srvr.text()));
        in.put("digest", mismatches == null ? null : mismatches.equals("0") ? Digest.OK : Digest.MISMATCH);
        EnsembleConfig.parse(conf).ifPresent(config -> {
            in.put("id", SrvrResponse.find("serverId=([0-9]+)", conf));
            in.write("config.", config);
        });
        return in.readStatus();
    }

    private MemberStatus readStatus() {
        String state = text("state");
        Release release = values.containsKey("instance") ? Release.CURRENT : Release.OLDER;
        return new MemberStatus(
                number("id"),
                state == null
                        ? null
                        : Objects.requireNonNullElse(constant(MemberState.values(), state), MemberState.UNKNOWN),
                Role.of(text("role")),
                number("epoch"),
                new Software(
                        release,
                        text("version"),
                        text("commit"),
                        text("storage"),
                        text("instance"),
                        is("relay"),
                        setting("reconfig_enabled"),
                        is("autocreate"),
                        setting("shadow")),
                new Service(
                        number("clients"),
                        Objects.requireNonNullElse(number("log_stall_millis"), 0L),
                        values.containsKey("draining") ? Drain.of(is("draining")) : Drain.UNSUPPORTED,
                        text("transfer"),
                        constant(PasswordStatus.values(), text("session_passwords"))),
                readData(),
                readWaiting(release),
                readConditions(),
                readConfig("config"),
                readDetails(),
                Checks.NONE);
    }

    private Data readData() {
        return new Data(
                number("zxid"),
                number("logged_zxid"),
                number("readable_zxid"),
                number("znodes"),
                constant(Fork.values(), text("fork")),
                number("former_id"),
                constant(Digest.values(), text("digest")),
                is("unconfirmed"),
                constant(Integrity.values(), text("integrity")),
                text("repair_obstacle"));
    }

    private @Nullable Waiting readWaiting(Release release) {
        String code = text("wait_reason");
        String diagnosis = text("wait_diagnosis");
        // Older releases name a failure only at the end of the diagnosis.
        String sentence = diagnosis == null || release == Release.CURRENT ? "" : diagnosis;
        JoinFailure failure = sentence.endsWith(Wait.UNREACHABLE)
                ? JoinFailure.LEADER_UNREACHABLE
                : sentence.endsWith(Wait.CLOSED)
                        ? JoinFailure.CONNECTION_CLOSED
                        : constant(JoinFailure.values(), text("join_failure"));
        return code == null
                ? null
                : new Waiting(code, diagnosis, failure, readIds("member_ids"), readIds("previous_member_ids"));
    }

    private Conditions readConditions() {
        List<String> alarms = Stream.of(values.getOrDefault("alarms", "").split(",", -1))
                .filter(name -> !name.isEmpty())
                .toList();
        return new Conditions(
                alarms.stream()
                        .flatMap(name -> Stream.ofNullable(constant(Alarm.values(), name)))
                        .collect(Collectors.toSet()),
                alarms.stream()
                        .filter(name -> constant(Alarm.values(), name) == null)
                        .toList(),
                peerIds("undersized"),
                peerIds("digest_majority"),
                readRevocations("client_revocations"),
                readRevocations("quorum_revocations"),
                setting("verifies_members"),
                matching("outsider\\.(.*)", (key, value) -> parse(key.group(1)))
                        .collect(Collectors.toMap(
                                id -> id, id -> values.getOrDefault("outsider." + id, ""), (one, _) -> one)));
    }

    private Details readDetails() {
        Endpoint secureConsole = endpoint("console_https_address");
        Endpoint console = secureConsole == null ? endpoint("console_http_address") : secureConsole;
        Function<Long, Peer> peer = id -> new Peer(
                flag("peer." + id + ".connected"),
                endpoint("peer." + id + ".address"),
                endpoint("peer." + id + ".secure_address"));
        return new Details(
                number("heap_headroom_bytes"),
                number("heap_limit_bytes"),
                number("disk_headroom_bytes"),
                text("database"),
                number("history_seconds"),
                number("certificate_seconds"),
                number("quorum_certificate_seconds"),
                number("renewal_seconds"),
                matching(
                                "plugin\\.([a-z]+)\\.([a-z0-9-]+)",
                                (key, version) -> new ActivePlugin(key.group(1), key.group(2), version))
                        .toList(),
                text("plugin_warnings"),
                text("readiness_failures"),
                console == null ? null : new Console(console, secureConsole != null),
                text("differing_settings"),
                number("leader"),
                peerIds("(?:connected|address|secure_address)").stream().collect(Collectors.toMap(id -> id, peer)),
                matching("election\\..*", (key, value) -> readElection(value)).toList(),
                readConfig("previous_config"));
    }

    private @Nullable Election readElection(String text) {
        Long id = number("id");
        Matcher parts = ELECTION.matcher(text);
        if (id == null || !parts.matches()) {
            return null;
        }
        Election.Result result = parts.group(2) == null
                ? null
                : new Election.Result(
                        Long.parseLong(parts.group(2)),
                        Long.parseLong(parts.group(3)),
                        parts.group(4).equals("won") ? id : null);
        return new Election(id, Long.parseLong(parts.group(1)), parts.group(5), result);
    }

    private @Nullable Revocations readRevocations(String key) {
        String[] parts = values.getOrDefault(key, "").split(",", 2);
        Long count = parse(parts[0]);
        return count == null || parts.length < 2 ? null : new Revocations(count, parts[1]);
    }

    private Optional<EnsembleConfig> readConfig(String prefix) {
        return EnsembleConfig.parse(matching(prefix + "\\.(.*)", (key, value) -> key.group(1) + "=" + value)
                .collect(Collectors.joining("\n")));
    }

    /** Reads a membership without addresses, as in {@code 1,2,3:observer,group.1=1:2,weight.1=0,version=0}. */
    private Optional<EnsembleConfig> readIds(String key) {
        String entries = values.getOrDefault(key, "").replace(',', '\n');
        return EnsembleConfig.parse(MEMBER_ID.matcher(entries).replaceAll("server.$1=0.0.0.0:1:2"));
    }

    private Set<Long> peerIds(String field) {
        return matching("peer\\.([^.]+)\\." + field, (key, value) -> parse(key.group(1)))
                .collect(Collectors.toSet());
    }

    /** Converts the lines whose keys match, and omits those for which the result is {@code null}. */
    private <T> Stream<T> matching(String keys, BiFunction<Matcher, String, @Nullable T> convert) {
        Matcher key = Pattern.compile(keys).matcher("");
        return values.entrySet().stream()
                .flatMap(line -> Stream.ofNullable(
                        key.reset(line.getKey()).matches() ? convert.apply(key, line.getValue()) : null));
    }

    private @Nullable String text(String key) {
        return values.get(key);
    }

    private @Nullable Long number(String key) {
        return parse(values.getOrDefault(key, ""));
    }

    private static @Nullable Long parse(String number) {
        try {
            return number.isEmpty() ? null : Long.valueOf(number);
        } catch (NumberFormatException malformed) {
            return null;
        }
    }

    private @Nullable Boolean flag(String key) {
        return values.containsKey(key) ? is(key) : null;
    }

    private Setting setting(String key) {
        return values.containsKey(key) ? Setting.of(is(key)) : Setting.UNREPORTED;
    }

    private boolean is(String key) {
        return "true".equals(text(key));
    }

    private @Nullable Endpoint endpoint(String key) {
        return Optional.ofNullable(text(key)).flatMap(Endpoint::parse).orElse(null);
    }

    static String encode(MemberStatus status) {
        MemberStatusCodec out = new MemberStatusCodec();
        out.put("state", status.state());
        out.put("role", status.role());
        out.put("id", status.id());
        out.put("epoch", status.epoch());
        out.write(status.software(), status.service());
        out.write(status.data());
        Optional.ofNullable(status.waiting()).ifPresent(out::write);
        out.writeConditions(status);
        status.config().ifPresent(config -> out.write("config.", config));
        out.write(status.details());
        StringBuilder text = new StringBuilder();
        out.values.forEach((key, value) -> text.append(key + "=" + value + "\n"));
        return text.toString();
    }

    private void write(Software software, Service service) {
        put("version", software.version());
        put("commit", software.commit());
        put("storage", software.storage());
        put("instance", software.instance());
        putIf("relay", software.relay());
        // Gateways of earlier releases test whether a member checks its capacity for the watches of a moved session.
        putIf("relay_watch_check", software.relay());
        write("reconfig_enabled", software.reconfigEnabled());
        putIf("autocreate", software.autocreate());
        write("shadow", software.shadow());
        put("clients", service.clients());
        put("log_stall_millis", service.logStallMillis());
        put("draining", service.drain() == Drain.UNSUPPORTED ? null : service.drain() == Drain.DRAINING);
        put("transfer", service.transfer());
        put("session_passwords", service.sessionPasswords());
    }

    private void write(Data data) {
        put("zxid", data.zxid());
        put("logged_zxid", data.loggedZxid());
        put("readable_zxid", data.readableZxid());
        put("znodes", data.znodes());
        put("fork", data.fork());
        put("former_id", data.formerId());
        put("digest", data.digest());
        putIf("unconfirmed", data.unconfirmed());
        put("integrity", data.integrity());
        put("repair_obstacle", data.repairObstacle());
    }

    private void write(Waiting waiting) {
        put("wait_reason", waiting.code());
        put("wait_diagnosis", waiting.diagnosis());
        put("join_failure", waiting.joinFailure());
        waiting.members().ifPresent(members -> writeIds("member_ids", members));
        waiting.previousMembers().ifPresent(members -> writeIds("previous_member_ids", members));
    }

    private void writeConditions(MemberStatus status) {
        Conditions conditions = status.conditions();
        Stream<String> raised = Stream.of(Alarm.values()).filter(status::raises).map(MemberStatus::text);
        put("alarms", Stream.concat(raised, conditions.newerAlarms().stream()).collect(Collectors.joining(",")));
        // Tools of earlier releases read this alarm from a key of its own.
        putIf("certificate_problem", status.raises(Alarm.CERTIFICATE_PROBLEM));
        conditions.undersized().forEach(id -> put("peer." + id + ".undersized", true));
        conditions.digestMajority().forEach(id -> put("peer." + id + ".digest_majority", true));
        write("client_revocations", conditions.clientRevocations());
        write("quorum_revocations", conditions.quorumRevocations());
        write("verifies_members", conditions.verifiesMembers());
        conditions.outsiders().forEach((id, state) -> put("outsider." + id, state));
    }

    private void write(Details details) {
        put("heap_headroom_bytes", details.heapHeadroomBytes());
        put("heap_limit_bytes", details.heapLimitBytes());
        put("disk_headroom_bytes", details.diskHeadroomBytes());
        put("database", details.database());
        put("history_seconds", details.historySeconds());
        put("certificate_seconds", details.certificateSeconds());
        put("quorum_certificate_seconds", details.quorumCertificateSeconds());
        put("renewal_seconds", details.renewalSeconds());
        details.plugins().forEach(plugin -> put("plugin." + plugin.kind() + "." + plugin.id(), plugin.version()));
        put("plugin_warnings", details.pluginWarnings());
        put("readiness_failures", details.readinessFailures());
        Optional.ofNullable(details.console())
                .ifPresent(it -> put(it.secure() ? "console_https_address" : "console_http_address", it.address()));
        put("differing_settings", details.differingSettings());
        put("leader", details.leader());
        details.peers().forEach((id, peer) -> {
            put("peer." + id + ".connected", peer.connected());
            put("peer." + id + ".address", peer.address());
            put("peer." + id + ".secure_address", peer.secureAddress());
        });
        int index = 0;
        for (Election election : details.elections()) {
            Election.Result result = election.result();
            String outcome = result == null
                    ? "running"
                    : result.durationMillis() + "," + result.epoch() + (result.leader() == null ? ",lost" : ",won");
            put("election." + index++, election.startMillis() + "," + outcome + "," + election.reason());
        }
        details.previousConfig().ifPresent(config -> write("previous_config.", config));
    }

    private void write(String key, Setting setting) {
        put(key, setting == Setting.UNREPORTED ? null : setting == Setting.ON);
    }

    private void write(String key, @Nullable Revocations revocations) {
        put(key, revocations == null ? null : revocations.count() + "," + revocations.fingerprint());
    }

    private void write(String prefix, EnsembleConfig config) {
        config.lines().forEach(line -> putLine(prefix, line));
        put(prefix + "version", Long.toHexString(config.version()));
    }

    private void writeIds(String key, EnsembleConfig members) {
        Stream<String> ids =
                members.servers().values().stream().map(line -> line.id() + (line.voter() ? "" : ":observer"));
        put(
                key,
                Stream.concat(ids, members.groupLines().stream()).collect(Collectors.joining(",")) + ",version="
                        + Long.toHexString(members.version()));
    }

    private void putLine(String prefix, String line) {
        int equals = line.indexOf('=');
        if (equals > 0) {
            put(prefix + line.substring(0, equals), line.substring(equals + 1));
        }
    }

    private void putIf(String key, boolean flag) {
        put(key, flag ? true : null);
    }

    private void put(String key, @Nullable Object value) {
        String text = value instanceof Enum<?> constant ? MemberStatus.text(constant) : Objects.toString(value, null);
        if (text != null) {
            values.put(printable(key), printable(text));
        }
    }
}
