package io.zookit.tls;

import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateEncodingException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.bouncycastle.asn1.ocsp.OCSPResponseStatus;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AccessDescription;
import org.bouncycastle.asn1.x509.AuthorityInformationAccess;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.ocsp.BasicOCSPRespBuilder;
import org.bouncycastle.cert.ocsp.CertificateStatus;
import org.bouncycastle.cert.ocsp.OCSPException;
import org.bouncycastle.cert.ocsp.OCSPReq;
import org.bouncycastle.cert.ocsp.OCSPRespBuilder;
import org.bouncycastle.cert.ocsp.Req;
import org.bouncycastle.cert.ocsp.RespID;
import org.bouncycastle.cert.ocsp.RevokedStatus;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** A CA with an OCSP responder on the loopback address. */
final class OcspResponder implements AutoCloseable {
    private static final String INFORMATION_ACCESS = "1.3.6.1.5.5.7.1.1";

    private final X509Bundle authority;
    private final ServerSocket port;
    /** Precedes all connections, because a certificate remains valid for those made before its revocation. */
    private final Date since = Date.from(Instant.now().minus(Duration.ofHours(1)));

    private final Set<BigInteger> revoked = ConcurrentHashMap.newKeySet();

    OcspResponder(X509Bundle authority) throws IOException {
        this.authority = authority;
        this.port = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        Thread thread = new Thread(this::serve, "OCSP responder");
        thread.setDaemon(true);
        thread.start();
    }

    /** A certificate that names this responder. */
    X509Bundle issue(String name) throws Exception {
        String uri = "http://127.0.0.1:" + port.getLocalPort() + "/";
        AccessDescription here = new AccessDescription(
                AccessDescription.id_ad_ocsp, new GeneralName(GeneralName.uniformResourceIdentifier, uri));
        return KeyFiles.builder()
                .subject("CN=" + name)
                .addExtensionOctetString(INFORMATION_ACCESS, false, new AuthorityInformationAccess(here).getEncoded())
                .buildIssuedBy(authority);
    }

    void revoke(X509Bundle bundle) {
        revoked.add(bundle.getCertificate().getSerialNumber());
    }

    private void serve() {
        while (!port.isClosed()) {
            try (Socket client = port.accept()) {
                answer(client.getInputStream(), client.getOutputStream());
            } catch (IOException gone) {
                // The client has failed and reports that itself, or the port was closed.
            }
        }
    }

    private void answer(InputStream in, OutputStream out) throws IOException {
        String first = line(in);
        int length = 0;
        for (String line = line(in); !line.isEmpty(); line = line(in)) {
            if (line.toLowerCase(Locale.ROOT).startsWith("content-length:")) {
                length = Integer.parseInt(line.replaceFirst(".*:", "").strip());
            }
        }
        try {
            byte[] response = response(new OCSPReq(length > 0 ? in.readNBytes(length) : inPath(first)));
            out.write(
                    ("HTTP/1.1 200 OK\r\nContent-Type: application/ocsp-response\r\nConnection: close\r\nContent-Length: "
                                    + response.length + "\r\n\r\n")
                            .getBytes(StandardCharsets.US_ASCII));
            out.write(response);
        } catch (OCSPException | OperatorCreationException impossible) {
            throw new IOException(impossible);
        }
    }

    private static String line(InputStream in) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next >= 0 && next != '\n'; next = in.read()) {
            line.append((char) next);
        }
        return line.toString().strip();
    }

    /** Decodes a short request, which is sent in the path. */
    private static byte[] inPath(String first) {
        String path = first.split(" ", -1)[1].replaceFirst("^/+", "");
        return Base64.getDecoder().decode(URLDecoder.decode(path, StandardCharsets.US_ASCII));
    }

    private byte[] response(OCSPReq request) throws IOException, OCSPException, OperatorCreationException {
        X500Name name = new X509CertificateHolder(encoded()).getSubject();
        BasicOCSPRespBuilder answers = new BasicOCSPRespBuilder(new RespID(name));
        for (Req single : request.getRequestList()) {
            boolean gone = revoked.contains(single.getCertID().getSerialNumber());
            answers.addResponse(single.getCertID(), gone ? new RevokedStatus(since, 0) : CertificateStatus.GOOD);
        }
        return new OCSPRespBuilder()
                .build(
                        OCSPResponseStatus.SUCCESSFUL,
                        answers.build(
                                new JcaContentSignerBuilder("SHA256withECDSA")
                                        .build(authority.getKeyPair().getPrivate()),
                                new X509CertificateHolder[0],
                                new Date()))
                .getEncoded();
    }

    private byte[] encoded() throws IOException {
        try {
            return authority.getCertificate().getEncoded();
        } catch (CertificateEncodingException impossible) {
            throw new IOException(impossible);
        }
    }

    @Override
    public void close() throws IOException {
        port.close();
    }
}
