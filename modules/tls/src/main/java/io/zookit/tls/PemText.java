package io.zookit.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The blocks of a PEM file, in order; whatever stands between them is a remark. A block without its first or its last line is one too, and says
 * so when it is asked for: a file that was cut off must not look like one with fewer certificates.
 */
final class PemText {
    static final String BEGIN = "-----BEGIN ";

    /** The first or the last line of a block. Some programs write fewer hyphens. */
    private static final Pattern EDGE = Pattern.compile("-+(BEGIN|END) ([A-Z0-9 ]+)-+");
    /** The form before PKCS#8 has its cipher in lines of its own. */
    private static final String OLD_ENCRYPTION = "Proc-Type:";

    private final List<Block> blocks;

    private PemText(List<Block> blocks) {
        this.blocks = blocks;
    }

    /**
     * One block.
     *
     * @param label what it says it is, such as {@code RSA PRIVATE KEY}
     * @param text what stands between its first and its last line
     * @param missing which of these two lines is not there, {@code BEGIN} or {@code END}; {@code null} when both are
     */
    record Block(String label, String text, @Nullable String missing) {
        boolean isPrivateKey() {
            return label.endsWith("PRIVATE KEY");
        }

        /** Also one with the remarks of openssl on what it is trusted for ({@code TRUSTED CERTIFICATE}), which do not count. */
        boolean isCertificate() {
            return label.endsWith("CERTIFICATE");
        }

        /** Returns whether the block uses the encryption that OpenSSL had before PKCS#8. */
        boolean hasLegacyEncryption() {
            return text.contains(OLD_ENCRYPTION);
        }

        /**
         * The content, in DER.
         *
         * @throws IOException when the text is damaged; the message says how, as a clause
         */
        byte[] content() throws IOException {
            if (missing != null) {
                throw new IOException("its line -----" + missing + " " + label + "----- is missing");
            }
            try {
                return Base64.getMimeDecoder().decode(text);
            } catch (IllegalArgumentException damaged) {
                throw new IOException("no base64: " + damaged.getMessage(), damaged);
            }
        }
    }

    /** Finds the blocks. Whether they are damaged shows when their content is asked for. */
    static PemText of(byte[] file) {
        String text = new String(file, StandardCharsets.ISO_8859_1);
        Matcher edge = EDGE.matcher(text);
        List<Block> blocks = new ArrayList<>();
        String open = null;
        int start = 0;
        while (edge.find()) {
            String label = edge.group(2);
            boolean begins = edge.group(1).equals("BEGIN");
            boolean closes = !begins && label.equals(open);
            String between = text.substring(start, edge.start());
            if (open != null) {
                blocks.add(new Block(open, between, closes ? null : "END"));
            }
            // A last line twice has nothing between.
            if (!begins && !closes && !between.isBlank()) {
                blocks.add(new Block(label, between, "BEGIN"));
            }
            open = begins ? label : null;
            start = edge.end();
        }
        if (open != null) {
            blocks.add(new Block(open, text.substring(start), "END"));
        }
        return new PemText(blocks);
    }

    /** The first private key, in whatever form. */
    Optional<Block> privateKey() {
        return blocks.stream().filter(Block::isPrivateKey).findFirst();
    }

    /**
     * All certificates.
     *
     * @throws CertificateException when one of them is none
     * @throws IOException when the text of one is damaged
     */
    List<X509Certificate> certificates() throws CertificateException, IOException {
        CertificateFactory factory = CertificateFactory.getInstance("X.509");
        List<X509Certificate> certificates = new ArrayList<>();
        for (Block block : blocks) {
            if (block.isCertificate()) {
                certificates.add(
                        (X509Certificate) factory.generateCertificate(new ByteArrayInputStream(block.content())));
            } else if (block.label().equals("PKCS7")) {
                factory.generateCertificates(new ByteArrayInputStream(block.content()))
                        .forEach(each -> certificates.add((X509Certificate) each));
            }
        }
        return certificates;
    }
}
