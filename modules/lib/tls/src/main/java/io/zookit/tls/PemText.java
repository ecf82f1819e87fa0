package io.zookit.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The blocks of a PEM file, in order. Text between blocks is ignored. A block without its BEGIN or END line is kept and
 * fails when it is decoded, so that a truncated file is not mistaken for one with fewer certificates.
 */
final class PemText {
    static final String BEGIN = "-----BEGIN ";

    /** The BEGIN or END line of a block. Some programs write fewer than five hyphens. */
    private static final Pattern BOUNDARY = Pattern.compile("-{1,5}(BEGIN|END) ([A-Z0-9 ]+)-{1,5}");
    /** Header that marks the legacy encryption that preceded PKCS#8. */
    private static final String OLD_ENCRYPTION = "Proc-Type:";

    private final List<Block> blocks;

    /** Whether the file also has content in DER or UTF-16, as concatenating files can produce. */
    private final boolean hasOtherFormat;

    private PemText(List<Block> blocks, boolean hasOtherFormat) {
        this.blocks = blocks;
        this.hasOtherFormat = hasOtherFormat;
    }

    /**
     * One PEM block.
     *
     * @param label the block type, such as {@code RSA PRIVATE KEY}
     * @param text the text between the BEGIN and END lines
     * @param missing the missing line, {@code BEGIN} or {@code END}; {@code null} if both are present
     */
    record Block(String label, ByteBuffer text, @Nullable String missing) {
        boolean isPrivateKey() {
            return label.endsWith("PRIVATE KEY");
        }

        /** Also true for OpenSSL's {@code TRUSTED CERTIFICATE}, whose trust attributes are ignored. */
        boolean isCertificate() {
            return label.endsWith("CERTIFICATE");
        }

        /** Returns whether the block uses the encryption that OpenSSL had before PKCS#8. */
        boolean hasLegacyEncryption() {
            return StandardCharsets.ISO_8859_1
                    .decode(text.duplicate())
                    .toString()
                    .contains(OLD_ENCRYPTION);
        }

        /**
         * Returns the decoded DER content.
         *
         * @throws IOException if the block is corrupt; the message is a clause that describes the problem
         */
        byte[] content() throws IOException {
            if (missing != null) {
                throw new IOException("its line -----" + missing + " " + label + "----- is missing");
            }
            try {
                ByteBuffer decoded = Base64.getMimeDecoder().decode(text.duplicate());
                int start = decoded.arrayOffset();
                byte[] bytes = decoded.array();
                return decoded.limit() == bytes.length
                        ? bytes
                        : Arrays.copyOfRange(bytes, start, start + decoded.limit());
            } catch (IllegalArgumentException damaged) {
                throw new IOException("no base64: " + damaged.getMessage(), damaged);
            }
        }
    }

    /** Splits a file into blocks. Corruption is reported only when a block is decoded. */
    static PemText of(byte[] file) {
        String text = new String(file, StandardCharsets.ISO_8859_1);
        Matcher boundary = BOUNDARY.matcher(text);
        List<Block> blocks = new ArrayList<>();
        String openLabel = null;
        int start = 0;
        while (boundary.find()) {
            String label = boundary.group(2);
            boolean begins = boundary.group(1).equals("BEGIN");
            boolean closes = !begins && label.equals(openLabel);
            ByteBuffer between = ByteBuffer.wrap(file, start, boundary.start() - start);
            if (openLabel != null) {
                blocks.add(new Block(openLabel, between, closes ? null : "END"));
            }
            // Ignore a duplicated END line, which has no text before it.
            if (!begins && !closes && !isBlank(between)) {
                blocks.add(new Block(label, between, "BEGIN"));
            }
            openLabel = begins ? label : null;
            start = boundary.end();
        }
        if (openLabel != null) {
            blocks.add(new Block(openLabel, ByteBuffer.wrap(file, start, file.length - start), "END"));
        }
        // The DER tag of an object identifier is a control character, which text does not contain. In UTF-16, hyphens
        // alternate with zero bytes.
        return new PemText(blocks, text.indexOf(Der.OBJECT_IDENTIFIER) >= 0 || text.contains("-\0-\0"));
    }

    /** Returns whether there is nothing but white space and byte order marks. */
    static boolean isBlank(ByteBuffer text) {
        return IntStream.range(text.position(), text.limit())
                .allMatch(i -> " \t\r\n\u00ef\u00bb\u00bf".indexOf(text.get(i) & 0xff) >= 0);
    }

    /**
     * Returns the blocks that must hold certificate revocation lists. These are all but the certificates, because the label of a list varies.
     *
     * @throws IOException if a list in another format would be skipped
     */
    List<Block> revocationLists() throws IOException {
        if (hasOtherFormat) {
            throw new IOException("it has binary data or UTF-16 where PEM text is expected");
        }
        return blocks.stream().filter(block -> !block.isCertificate()).toList();
    }

    /** Returns the first private key block, in any format. */
    Optional<Block> privateKey() {
        return blocks.stream().filter(Block::isPrivateKey).findFirst();
    }

    /**
     * Returns all certificates.
     *
     * @throws CertificateException if a block does not contain a valid certificate
     * @throws IOException if the PEM encoding of a block is corrupt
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
