package io.zookit.assembly;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.Map;
import javax.security.auth.Subject;
import javax.security.auth.kerberos.KerberosPrincipal;
import javax.security.auth.kerberos.KerberosTicket;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kerby.kerberos.kerb.KrbException;
import org.apache.kerby.kerberos.kerb.client.KrbClient;
import org.apache.kerby.kerberos.kerb.common.EncryptionUtil;
import org.apache.kerby.kerberos.kerb.server.SimpleKdcServer;
import org.apache.kerby.kerberos.kerb.type.KerberosTime;
import org.apache.kerby.kerberos.kerb.type.base.EncryptionKey;
import org.apache.kerby.kerberos.kerb.type.base.KeyUsage;
import org.apache.kerby.kerberos.kerb.type.ticket.EncTicketPart;
import org.apache.kerby.kerberos.kerb.type.ticket.KrbTicket;
import org.apache.kerby.kerberos.kerb.type.ticket.SgtTicket;
import org.apache.kerby.kerberos.kerb.type.ticket.TgtTicket;
import org.apache.kerby.kerberos.kerb.type.ticket.Ticket;

/** A Kerberos server for one realm on this machine: principals, key tables, and tickets that a server has to refuse. */
final class Kerberos implements AutoCloseable {
    static final String REALM = "EXAMPLE.ORG";

    private static final String PASSWORD = "password of a test";
    private static final String MODULE = "com.sun.security.auth.module.Krb5LoginModule";
    private static final int FLAGS = 32;

    private final String realm;
    private final Path directory;
    private final int port = Ports.free();
    private final SimpleKdcServer server;

    Kerberos(String realm, Path directory) throws Exception {
        this.realm = realm;
        this.directory = Files.createDirectories(directory);
        this.server = new SimpleKdcServer();
        server.setWorkDir(directory.toFile());
        server.setKdcRealm(realm);
        server.setKdcHost("localhost");
        server.setKdcTcpPort(port);
        server.setAllowTcp(true);
        server.setAllowUdp(false);
        server.init();
        server.start();
    }

    /** The file by which Java finds this server. */
    Path configuration(Path file) throws IOException {
        return Files.writeString(file, """
                [libdefaults]
                default_realm = %1$s
                udp_preference_limit = 1
                dns_lookup_kdc = false
                dns_lookup_realm = false
                dns_canonicalize_hostname = false
                [realms]
                %1$s = {
                  kdc = localhost:%2$d
                }
                """.formatted(realm, port));
    }

    private String full(String name) {
        return name + "@" + realm;
    }

    /** Makes a principal; the file with its key. */
    Path keyTable(String name) throws Exception {
        Path file = directory.resolve(name.replace('/', '-') + ".keytab");
        server.createPrincipal(full(name), PASSWORD);
        server.exportPrincipal(full(name), file.toFile());
        return file;
    }

    /** Adds principals to a keytab, and creates those that do not exist yet. */
    Path keyTable(Path file, String... names) throws Exception {
        for (String name : names) {
            if (server.getIdentityService().getIdentity(full(name)) == null) {
                server.createPrincipal(full(name));
            }
            server.exportPrincipal(full(name), file.toFile());
        }
        return file;
    }

    /** A login by a key table, as a line of a JAAS file. */
    String loginLine(String name) throws Exception {
        return "  %s required useKeyTab=true storeKey=true keyTab=\"%s\" principal=\"%s\";%n"
                .formatted(MODULE, keyTable(name), full(name));
    }

    /** The same for a client in this process. */
    AppConfigurationEntry login(String name) throws Exception {
        return Logins.entry(
                MODULE,
                Map.of(
                        "useKeyTab", "true",
                        "storeKey", "true",
                        "refreshKrb5Config", "true",
                        "keyTab", keyTable(name).toString(),
                        "principal", full(name)));
    }

    /** A client whose ticket for a service is that of this realm, whatever realm the client says it is from. */
    Subject withTicketFrom(String name, String service, String claimedRealm) throws Exception {
        return subject(name, service, claimedRealm, false);
    }

    /** A client whose ticket for a service expired an hour ago. */
    Subject withExpiredTicket(String name, String service) throws Exception {
        return subject(name, service, realm, true);
    }

    private Subject subject(String name, String service, String claimedRealm, boolean expired) throws Exception {
        KrbClient client = server.getKrbClient();
        TgtTicket first = client.requestTgt(full(name), PASSWORD);
        SgtTicket second = client.requestSgt(first, full(service));
        Ticket ticket = expired ? expired(second.getTicket(), service) : second.getTicket();
        KerberosPrincipal owner = new KerberosPrincipal(name + "@" + claimedRealm);
        Subject subject = new Subject();
        subject.getPrincipals().add(owner);
        String home = "krbtgt/" + claimedRealm + "@" + claimedRealm;
        subject.getPrivateCredentials().add(ofJava(first, first.getTicket(), owner, home));
        subject.getPrivateCredentials().add(ofJava(second, ticket, owner, service + "@" + claimedRealm));
        return subject;
    }

    private Ticket expired(Ticket ticket, String service) throws Exception {
        EncryptionKey key = server.getIdentityService()
                .getIdentity(full(service))
                .getKey(ticket.getEncryptedEncPart().getEType());
        EncTicketPart part =
                EncryptionUtil.unseal(ticket.getEncryptedEncPart(), key, KeyUsage.KDC_REP_TICKET, EncTicketPart.class);
        Instant end = Instant.now().minus(Duration.ofHours(1));
        part.setAuthTime(new KerberosTime(end.minus(Duration.ofHours(8)).toEpochMilli()));
        part.setStartTime(part.getAuthTime());
        part.setEndTime(new KerberosTime(end.toEpochMilli()));
        ticket.setEncryptedEncPart(EncryptionUtil.seal(part, key, KeyUsage.KDC_REP_TICKET));
        return ticket;
    }

    private static KerberosTicket ofJava(KrbTicket issued, Ticket ticket, KerberosPrincipal owner, String service)
            throws IOException {
        Date now = new Date();
        Date end = Date.from(now.toInstant().plus(Duration.ofHours(1)));
        return new KerberosTicket(
                ticket.encode(),
                owner,
                new KerberosPrincipal(service, KerberosPrincipal.KRB_NT_SRV_INST),
                issued.getSessionKey().getKeyData(),
                issued.getSessionKey().getKeyType().getValue(),
                new boolean[FLAGS],
                now,
                now,
                end,
                null,
                null);
    }

    @Override
    public void close() throws KrbException {
        server.stop();
    }
}
