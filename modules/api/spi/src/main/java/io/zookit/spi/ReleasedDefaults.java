package io.zookit.spi;

import org.jspecify.annotations.Nullable;

/**
 * The defaults that released providers returned from {@link Setting#defaultValue}. A program that creates such a
 * provider with its own {@link Settings} depends on them, and may not have the server's key catalog. A test keeps the
 * values equal to those of the catalog. A new key needs no entry.
 */
interface ReleasedDefaults {
    static @Nullable String of(String key) {
        return switch (key) {
            case "IPAuthenticationProvider.usexforwardedfor",
                    "admin.forceHttps",
                    "admin.needClientAuth",
                    "admin.portUnification",
                    "allowSaslFailedClients",
                    "client.portUnification",
                    "clientTcpKeepAlive",
                    "extendedTypesEnabled",
                    "fips-mode",
                    "kerberos.removeHostFromPrincipal",
                    "kerberos.removeRealmFromPrincipal",
                    "portUnification",
                    "quorum.auth.enableSasl",
                    "quorum.auth.learnerRequireSasl",
                    "quorum.auth.serverRequireSasl",
                    "quorumListenOnAllIPs",
                    "reconfigEnabled",
                    "requireKerberosConfig",
                    "ssl.allowReverseDnsLookup",
                    "ssl.clientHostnameVerification",
                    "ssl.crl",
                    "ssl.ocsp",
                    "ssl.quorum.allowReverseDnsLookup",
                    "ssl.quorum.crl",
                    "ssl.quorum.ocsp",
                    "sslQuorum",
                    "tcpKeepAlive" -> "false";
            case "DigestAuthenticationProvider.enabled",
                    "admin.restore.enabled",
                    "admin.snapshot.enabled",
                    "client.certReload",
                    "db.autocreate",
                    "metricsProvider.exportJvmInfo",
                    "metricsProvider.ssl.need.client.auth",
                    "metricsProvider.ssl.want.client.auth",
                    "ssl.hostnameVerification",
                    "ssl.quorum.clientHostnameVerification",
                    "ssl.quorum.hostnameVerification",
                    "sslQuorumReloadCertFiles",
                    "standaloneEnabled" -> "true";
            case "SASLAuthenticationProvider.superPassword",
                    "admin.hostNames",
                    "config.file",
                    "dynamicConfigFile",
                    "ensembleAuthName",
                    "group.N",
                    "java.security.auth.login.config",
                    "letAnySaslUserDoX",
                    "superUser",
                    "superUser.*",
                    "weight.N" -> "";
            case "netty.server.outstandingHandshake.limit",
                    "observer.election.DelayMs",
                    "observer.reconnectDelayMs",
                    "observerMasterPort",
                    "ssl.x509.clientCertIdSanExtractMatcherGroupIndex",
                    "txnLogSizeLimitInKb" -> "0";
            case "cnxTimeout",
                    "nio.shutdownTimeout",
                    "ssl.handshakeDetectionTimeoutMillis",
                    "ssl.quorum.handshakeDetectionTimeoutMillis" -> "5000";
            case "fastleader.maxNotificationInterval", "kerberos.minReLoginTimeMs" -> "60000";
            case "ssl.clientAuth", "ssl.quorum.clientAuth" -> "need";
            case "ssl.x509.clientCertIdSanExtractRegex", "ssl.x509.clientCertIdSanMatchRegex" -> ".*";
            case "DigestAuthenticationProvider.digestAlg" -> "SHA1";
            case "admin.commandURL" -> "/commands";
            case "admin.idleTimeout" -> "30000";
            case "admin.rateLimiterIntervalInMS" -> "300000";
            case "admin.serverAddress" -> "127.0.0.1";
            case "admin.serverPort" -> "8080";
            case "electionPortBindRetry" -> "3";
            case "fastleader.minNotificationInterval" -> "200";
            case "forceSync" -> "yes";
            case "fsync.warningthresholdms" -> "1000";
            case "leader.maxConcurrentDiffSyncs" -> "100";
            case "leader.maxConcurrentSnapSyncs" -> "10";
            case "metricsProvider.httpHost" -> "0.0.0.0";
            case "preAllocSize" -> "65536";
            case "quorum.auth.kerberos.servicePrincipal" -> "zkquorum/localhost";
            case "quorum.auth.learner.saslLoginContext" -> "QuorumLearner";
            case "quorum.auth.server.saslLoginContext" -> "QuorumServer";
            case "sasl.serverconfig" -> "Server";
            case "security.auth_to_local" -> "DEFAULT";
            case "snapshot.compression.method" -> "none";
            case "ssl.authProvider" -> "x509";
            case "ssl.protocol", "ssl.quorum.protocol" -> "TLSv1.3,TLSv1.2";
            case "ssl.x509.clientCertIdType" -> "SDN";
            case "tickTime" -> "3000";
            default -> null;
        };
    }
}
