package io.zookit.tls;

import io.netty.pkitesting.X509Bundle;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/** An operator's supplier of a TLS context, for keys that are not in files. */
public final class OperatorContext implements Supplier<SSLContext> {
    static final X509Bundle AUTHORITY = authority();
    static final String HOST = "zk1";

    /** Called by reflection. */
    public OperatorContext() {}

    private static X509Bundle authority() {
        try {
            return KeyFiles.authority("supplied");
        } catch (Exception impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    @Override
    public SSLContext get() {
        try {
            X509Bundle own =
                    KeyFiles.builder().subject("CN=" + HOST).addSanDnsName(HOST).buildIssuedBy(AUTHORITY);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(
                    own.toKeyManagerFactory().getKeyManagers(), new TrustManager[] {AUTHORITY.toTrustManager()}, null);
            return context;
        } catch (Exception impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
