package io.zookit.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.zookit.spi.ServerClock;
import io.zookit.spi.SettingException;
import io.zookit.tck.PluginUnderTest;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLEngine;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Loads files that {@code openssl} 3 and {@code keytool} generate. Each file either completes a mutual TLS handshake, or is rejected with
 * its cause. If the error suggests a conversion, the test runs that command and loads the result.
 */
@Tag("full")
class KeyMatrixTest {
    private static final String PASSWORD = "hunter2";
    private static final String PASS = "pass:" + PASSWORD;
    private static final String P256 = "ecparam -name prime256v1 -genkey -noout";

    @TempDir
    Path directory = Path.of("");

    @BeforeEach
    void createTheCa() throws Exception {
        assumeTrue(shell("openssl version").startsWith("OpenSSL 3"), "needs OpenSSL 3");
        openssl(P256 + " -out ca.key");
        openssl("req -x509 -days 2 -subj /CN=ca -key ca.key -out ca.crt");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "genrsa -out tls.key 2048",
                "genrsa -traditional -out tls.key 2048",
                "genpkey -algorithm RSA-PSS -out tls.key",
                "genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out tls.key",
                "genpkey -algorithm ED25519 -out tls.key",
                "genpkey -algorithm ED448 -out tls.key",
                "ecparam -name prime256v1 -genkey -noout -out tls.key",
                "ecparam -name prime256v1 -genkey -out tls.key",
                "ecparam -name secp384r1 -genkey -out tls.key",
                "ecparam -name secp521r1 -genkey -out tls.key"
            })
    void everyKeyTypeLoadsFromPemAndPkcs12(String generate) throws Exception {
        openssl(generate);
        issue("tls", "ca");
        assertLoads("tls.crt", "ca.crt");
        openssl("pkcs12 -export -in tls.crt -inkey tls.key -out tls.p12 -passout " + PASS);
        assertLoads("tls.p12", "ca.crt");
    }

    @ParameterizedTest
    @CsvSource({
        "ecparam -name secp256k1 -genkey -out tls.key, secp256k1",
        "ecparam -name brainpoolP256r1 -genkey -out tls.key, brainpoolP256r1",
        "ecparam -name prime256v1 -param_enc explicit -genkey -out tls.key, named ECParameters",
        "dsaparam -genkey -noout -out tls.key 1024, DSA key"
    })
    void anUnsupportedKeyTypeIsNamed(String generate, String cause) throws Exception {
        openssl(generate);
        issue("tls", "ca");
        assertRejected(cause, "tls.crt", "ca.crt");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "-v2 des3",
                "-v2 des3 -v2prf hmacWithSHA1",
                "-v2 aes-128-cbc",
                "-v2 aes-192-cbc -v2prf hmacWithSHA384",
                "-v2 aes-256-cbc -v2prf hmacWithSHA512",
                "-v1 PBE-SHA1-3DES"
            })
    void anEncryptedKeyLoadsWithItsPasswordOnly(String encryption) throws Exception {
        createKey();
        openssl("pkcs8 -topk8 -in tls.key -out new.key -passout " + PASS + " " + encryption);
        succeed("mv new.key tls.key");
        assertLoads("tls.crt", "ca.crt");
        assertRejected("password does not open it", "tls.crt", "ca.crt", "keyStore.password", "wrong");
        assertRejected("password is not set", "tls.crt", "ca.crt", "keyStore.password", "");
    }

    @Test
    void aKeyFromOpensslReqLoadsWithANonAsciiPassword() throws Exception {
        Path password = Files.writeString(directory.resolve("password"), "p\u00e4ss\u20ac\n");
        openssl("req -x509 -subj /CN=tls -newkey ec -pkeyopt ec_paramgen_curve:P-256 -CA ca.crt -CAkey ca.key"
                + " -keyout tls.key -out tls.crt -passout file:password");
        assertLoads("tls.crt", "ca.crt", "keyStore.passwordPath", password.toString());
    }

    @ParameterizedTest
    @CsvSource({
        "pkcs8 -topk8 -scrypt, scrypt",
        "pkcs8 -topk8 -v2 camellia-256-cbc, unsupported algorithm (cipher",
        "ec -aes256, legacy encryption",
        "pkcs8 -topk8 -outform DER, DER format"
    })
    void theSuggestedCommandConvertsAnUnsupportedKey(String encode, String cause) throws Exception {
        createKey();
        openssl(encode + " -in tls.key -out new.key -passout " + PASS);
        succeed("mv new.key tls.key");
        succeed(suggestion(assertRejected(cause, "tls.crt", "ca.crt")) + " -passin " + PASS + " -passout " + PASS);
        succeed("mv converted.key tls.key");
        assertLoads("tls.crt", "ca.crt");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "tls.key tls.crt issuer.crt ca.crt",
                "ca.crt issuer.crt tls.crt tls.key",
                "issuer.crt tls.key tls.crt ca.crt",
                "tls.crt ca.crt tls.crt issuer.crt tls.key"
            })
    void aChainIsSorted(String files) throws Exception {
        openssl("genpkey -algorithm ED25519 -out issuer.key");
        issue("issuer", "ca");
        openssl(P256 + " -out tls.key");
        issue("tls", "issuer");
        succeed("cat " + files + " > chain.pem");
        assertEquals(List.of("CN=tls", "CN=issuer", "CN=ca"), assertLoads("chain.pem", "ca.crt"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-certfile ca.crt",
                "-keypbe PBE-SHA1-3DES -certpbe PBE-SHA1-3DES -macalg sha1",
                "-certpbe NONE -nomac"
            })
    void aPkcs12FileLoads(String options) throws Exception {
        createKey();
        openssl("pkcs12 -export -in tls.crt -inkey tls.key -out tls.p12 -passout " + PASS + " " + options);
        assertLoads("tls.p12", "ca.crt");
    }

    @ParameterizedTest
    @CsvSource({
        "-keypbe NONE, without encryption",
        "-keypbe des-ede3-cbc, not support",
        "-certpbe camellia-256-cbc, not support"
    })
    void theSuggestedCommandConvertsAnUnsupportedPkcs12File(String options, String cause) throws Exception {
        createKey();
        openssl("pkcs12 -export -in tls.crt -inkey tls.key -out tls.p12 -passout " + PASS + " " + options);
        succeed(suggestion(assertRejected(cause, "tls.p12", "ca.crt")) + " -passin " + PASS);
        assertLoads("converted.pem", "ca.crt");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "x509 -in ca.crt -outform DER",
                "x509 -in ca.crt -text",
                "x509 -in ca.crt -trustout -addtrust clientAuth",
                "crl2pkcs7 -nocrl -certfile ca.crt",
                "crl2pkcs7 -nocrl -certfile ca.crt -outform DER"
            })
    void aCaCertificateLoadsInEveryEncoding(String encode) throws Exception {
        createKey();
        openssl(encode + " -out trusted");
        assertLoads("tls.crt", "trusted");
    }

    @Test
    void theSuggestedCommandConvertsATrustStoreFromOpenssl() throws Exception {
        createKey();
        openssl("pkcs12 -export -nokeys -in ca.crt -out ca.p12 -passout " + PASS);
        succeed(suggestion(assertRejected("marked as trusted", "tls.crt", "ca.p12")) + " -passin " + PASS);
        assertLoads("tls.crt", "converted.pem");
    }

    @Test
    void aWrongFormatOrPasswordIsNamed() throws Exception {
        createKey();
        openssl("pkcs12 -export -in tls.crt -inkey tls.key -out tls.p12 -passout " + PASS);
        assertRejected("is a binary file, but ssl.keyStore.type is PEM", "tls.p12", "ca.crt", "keyStore.type", "PEM");
        assertRejected("is a PEM file, but ssl.keyStore.type is JKS", "tls.crt", "ca.crt", "keyStore.type", "JKS");
        assertRejected("password does not open", "tls.p12", "ca.crt", "keyStore.password", "wrong");
        openssl("x509 -in tls.crt -outform DER -out tls.der");
        succeed(suggestion(assertRejected("certificate in DER format", "tls.der", "ca.crt")));
        succeed("cat tls.key >> converted.pem");
        assertLoads("converted.pem", "ca.crt");
    }

    @ParameterizedTest
    @CsvSource({"JKS, RSA", "PKCS12, EC"})
    void storesFromKeytoolLoad(String type, String algorithm) throws Exception {
        String store = " -storetype " + type + " -storepass " + PASSWORD + " -keystore ";
        keytool("-genkeypair -dname CN=tls -keyalg " + algorithm + " -keypass " + PASSWORD + store + "keys");
        assertLoads("keys", "keys");
        createKey();
        keytool("-importcert -noprompt -file ca.crt" + store + "trusted");
        assertLoads("tls.crt", "trusted");
    }

    @Test
    void theSuggestedCommandConvertsAJceksStore() throws Exception {
        keytool("-genkeypair -dname CN=tls -keyalg EC -storetype JCEKS -keystore keys -storepass " + PASSWORD
                + " -keypass " + PASSWORD);
        String command = suggestion(assertRejected("JCEKS", "keys", "ca.crt"));
        keytool(command.replace("keytool ", "") + " -srcstorepass " + PASSWORD + " -deststorepass " + PASSWORD);
        assertLoads("converted.p12", "converted.p12");
    }

    private void createKey() throws Exception {
        openssl(P256 + " -out tls.key");
        issue("tls", "ca");
    }

    private void issue(String name, String issuer) throws Exception {
        openssl("req -x509 -days 2 -subj /CN=NAME -key NAME.key -out NAME.crt -CA ISSUER.crt -CAkey ISSUER.key"
                .replace("NAME", name)
                .replace("ISSUER", issuer));
    }

    private Map<String, String> settings(String keys, String trusted, String... more) {
        Map<String, String> given = new HashMap<>(Map.of(
                "ssl.keyStore.location",
                directory.resolve(keys).toString(),
                "ssl.keyStore.password",
                PASSWORD,
                "ssl.trustStore.location",
                directory.resolve(trusted).toString(),
                "ssl.trustStore.password",
                PASSWORD,
                "ssl.hostnameVerification",
                "false"));
        for (int i = 0; i < more.length; i += 2) {
            given.put("ssl." + more[i], more[i + 1]);
        }
        return given;
    }

    private static ServerTls server(Map<String, String> given) {
        return ServerTls.open(
                PluginUnderTest.settings(ServerTls.settings("ssl."), given), ServerClock.system(), "ssl.");
    }

    /** Runs a handshake with the same files on both sides, and returns the subjects of the chain that the server received. */
    private List<String> assertLoads(String keys, String trusted, String... more) throws Exception {
        Map<String, String> given = settings(keys, trusted, more);
        SSLEngine client = ClientTls.open(PluginUnderTest.settings(ClientTls.settings("ssl."), given), "ssl.")
                .engine("localhost", 1);
        List<X509Certificate> chain = Handshake.run(client, server(given).engine(KeyFiles.ANYWHERE));
        assertEquals("CN=tls", chain.get(0).getSubjectX500Principal().getName());
        return chain.stream()
                .map(each -> each.getSubjectX500Principal().getName())
                .toList();
    }

    private String assertRejected(String cause, String keys, String trusted, String... more) {
        String message =
                String.valueOf(assertThrows(SettingException.class, () -> server(settings(keys, trusted, more)))
                        .getMessage());
        assertTrue(message.contains(cause), message);
        assertFalse(message.contains(PASSWORD), message);
        return message;
    }

    private static String suggestion(String message) {
        String command = message.substring(message.lastIndexOf(": ") + 2);
        assertTrue(command.startsWith("openssl ") || command.startsWith("keytool "), message);
        return command;
    }

    private void openssl(String arguments) throws Exception {
        succeed("openssl " + arguments);
    }

    private void keytool(String arguments) throws Exception {
        Path keytool = Path.of(System.getProperty("java.home"), "bin", "keytool");
        succeed("'" + keytool + "' -J-XX:TieredStopAtLevel=1 " + arguments);
    }

    private void succeed(String command) throws Exception {
        String output = shell(command + " && echo SUCCEEDED");
        assertTrue(output.endsWith("SUCCEEDED\n"), command + "\n" + output);
    }

    private String shell(String command) throws IOException {
        Process process = new ProcessBuilder("sh", "-c", command)
                .directory(directory.toFile())
                .redirectInput(new File("/dev/null"))
                .redirectErrorStream(true)
                .start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
