package io.zookit.authorization.file;

import io.zookit.model.Id;
import io.zookit.model.ZnodePath;
import java.net.InetAddress;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.security.auth.x500.X500Principal;

/** One line of a policy file. */
record Rule(String path, int permissions, Id identity) {
    private static final String VALUE = "(\"[^\"]+\"|[^\\s\"]+)";
    /** The groups are the path, the permissions, the scheme and the id. */
    private static final Pattern LINE =
            Pattern.compile(VALUE + "\\s+([cdrwa]+|-)\\s+([a-z0-9-]+):" + VALUE + "(?:\\s+#.*)?");
    /** Anything else may be meant as a wildcard, a prefix, a separator or a comment. */
    private static final Pattern PLAIN_PATH = Pattern.compile("(?!.*/[._@=+-]+/)[\\p{L}\\p{N}/._@=+-]*[\\p{L}\\p{N}/]");

    private static final Pattern PLAIN_ID = Pattern.compile("[\\p{L}\\p{N}/._@=+:-]*[\\p{L}\\p{N}=]");

    /** A mistake even in quotes: a wildcard, an invisible character, or a space at either end. */
    private static final Pattern FORBIDDEN_TEXT = Pattern.compile("[*\\p{C}\\p{Z}&&[^ ]]|^ | $");

    private static final Pattern DIGEST = Pattern.compile("[^:]*:(?:[A-Za-z0-9+/]{22,}={1,2}|[A-Za-z0-9+/]{64})");
    private static final Pattern IPV4 = Pattern.compile("(?:(?:25[0-5]|(?:2[0-4]|1\\d|[1-9])?\\d)(?:\\.(?!$)|$)){4}");
    /** The letters of the permissions, in the order of their bits. */
    private static final String LETTERS = "rwcda";

    /**
     * Parses a line, unless it is blank or a comment.
     *
     * @throws IllegalArgumentException if it is invalid. The message does not quote it, because it may contain a password hash
     */
    static Optional<Rule> parse(String text) {
        String line = text.strip();
        if (line.isEmpty() || line.startsWith("#")) {
            return Optional.empty();
        }
        require(line.indexOf('\uFFFD') < 0, "the text is not valid UTF-8");
        Matcher fields = LINE.matcher(line);
        require(
                fields.matches(),
                "expected PATH PERMISSIONS SCHEME:ID, such as /app rw sasl:alice, with lowercase permissions and scheme, one identity and ordinary spaces");
        String path = value(fields.group(1), PLAIN_PATH, "A rule covers its whole subtree without a wildcard", "path");
        String problem = ZnodePath.problem(path);
        if (problem != null) {
            throw new IllegalArgumentException(problem);
        }
        require(
                !fields.group(4).matches("[^:]*:[cdrwa]+") || fields.group(3).equals("ip"),
                "the permissions belong before the identity");
        Id identity =
                identity(fields.group(3), value(fields.group(4), PLAIN_ID, "A rule names exactly one identity", "id"));
        int permissions = fields.group(2)
                .chars()
                .filter(letter -> letter != '-')
                .map(letter -> 1 << LETTERS.indexOf(letter))
                .reduce(0, (one, other) -> one | other);
        require(
                permissions != 0 || identity.equals(Id.ANYONE),
                "- closes a subtree to everyone, so it requires world:anyone");
        return Optional.of(new Rule(path, permissions, identity));
    }

    private static String value(String field, Pattern plain, String advice, String name) {
        boolean quoted = field.startsWith("\"");
        String value = quoted ? field.substring(1, field.length() - 1) : field;
        require(
                !FORBIDDEN_TEXT.matcher(value).find(),
                "the " + name + " contains a wildcard or an invisible character. " + advice);
        require(
                quoted || plain.matcher(value).matches(),
                "the " + name + " contains punctuation. " + advice
                        + ". Only if the characters are part of the name, put the " + name + " in double quotes");
        return value;
    }

    private static Id identity(String scheme, String id) {
        switch (scheme) {
            case "world" -> require(id.equals("anyone"), "expected world:anyone");
            case "auth", "super" ->
                throw new IllegalArgumentException("the scheme " + scheme + " has no meaning in a policy");
            // Any client can log in under any digest user name, so only the hash identifies it.
            case "digest" -> require(DIGEST.matcher(id).matches(), "expected digest:USER:HASH, as getAcl shows it");
            case "x509" ->
                require(
                        !id.contains("=") || new X500Principal(id).getName().equals(id),
                        "expected the name in the form of RFC 2253, without spaces after commas");
            case "ip" -> {
                return new Id(scheme, address(id));
            }
            default -> require(!id.contains(","), "expected one identity; write a line for each");
        }
        return new Id(scheme, id);
    }

    /** Returns an address in the form of a client's identity. */
    private static String address(String id) {
        String expected = "expected a single IP address, because identities match exactly";
        if (IPV4.matcher(id).matches()) {
            return id;
        }
        try {
            // The brackets allow only IPv6, because the JDK also accepts short forms of IPv4, such as 127.1.
            return InetAddress.ofLiteral("[" + id + "]").getHostAddress();
        } catch (IllegalArgumentException invalid) {
            throw new IllegalArgumentException(expected, invalid);
        }
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }
}
