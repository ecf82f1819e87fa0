package io.zookit.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rules about decisions that depend on the wording of a message. */
class MessageRulesTest {
    /** The classes that convert a text into a typed value, because its source offers nothing else. */
    private static final Set<String> TEXT_PARSERS = Set.of(
            // The JDK and BoringSSL have one exception type for many causes. They do not translate these texts.
            "kernel.loading.ClassVersionErrors",
            "sasl.KerberosLogin",
            "sasl.LoginSection",
            "sasl.SaslFailure",
            "memberstatus.SocketNetwork",
            "tls.HandshakeFailure",
            "tls.Stores",
            // The text comes from another process, which may be ZooKeeper or an earlier release.
            "memberstatus.MemberStatusCodec",
            "health.QueryException",
            "memberstatus.SrvrResponse",
            "cli.rollout.CheckResult",
            // The text is the content of a stored file, and so part of a released format.
            "storagehost.layout.RollbackMarker",
            // The released types Problem, Setting and SettingException have no component for the value.
            "config.Problem",
            "gateway.GatewayFile",
            "spi.Setting");

    /** The classes that need an errno, which Java exposes only as text. They obtain its translation from a call that fails in the same way. */
    private static final Set<String> ERRNO_PARSERS =
            Set.of("spi.storage.DirectorySync", "spi.storage.UnreadableStorageException");

    /** Distinctive parts of the C library's error messages. */
    private static final Pattern SYSTEM_ERROR =
            Pattern.compile("(?i)in use|cannot assign|connection re(set|fused)|broken pipe|timed out"
                    + "|unreachable|no route|no space|quota exceeded|ermission denied|not permitted|no such file|open files|input/output"
                    + "|read-only file|not supported|invalid argument");

    /** Reason: rewording a message must not change behavior. Carry the fact as an enum, a field or an exception type. */
    @Test
    @Tag("slow")
    void onlyTheListedParsersSearchMessages() {
        Map<String, String> found = MessageSearches.find(sources());
        Set<String> listed = new TreeSet<>(TEXT_PARSERS);
        listed.addAll(ERRNO_PARSERS);
        Set<String> obsolete = new TreeSet<>(listed);
        obsolete.removeAll(found.keySet());
        found.keySet().removeAll(listed);
        assertEquals(Map.of(), found, "These classes search a message");
        assertEquals(Set.of(), obsolete, "These classes no longer need an exception");
    }

    /** Reason: the C library translates its messages. Use the type of the exception, or test the suspected cause. */
    @Test
    @Tag("slow")
    void noParserSearchesForATextOfTheOperatingSystem() {
        Map<String, String> sources = sources();
        for (String parser : TEXT_PARSERS) {
            assertEquals(
                    List.of(),
                    MessageSearches.searchedLiterals(sources.getOrDefault(parser, ""))
                            .filter(SYSTEM_ERROR.asPredicate())
                            .toList(),
                    parser);
        }
    }

    @Test
    void theSearchedLiteralsAreFound() {
        String code =
                "a.contains(\"one\"); log(\"two\"); b.matches(\"(three)\"); Stream.of(\"four\",\n\"five\").anyMatch(c::contains);";
        assertEquals(
                List.of("\"one\"", "\"(three)\"", "\"four\"", "\"five\""),
                MessageSearches.searchedLiterals(code).toList());
    }

    private static Map<String, String> sources() {
        Map<String, String> sources = new HashMap<>();
        for (SourceModule module : SourceTree.here().all()) {
            if (!module.group().equals("testing")) {
                module.sources().forEach(file -> sources.put(className(module, file), SourceTree.textOf(file)));
            }
        }
        return sources;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "failure.getMessage().contains(key)",
                "String.valueOf(member.detail())\n.startsWith(prefix)",
                "problem.message().toLowerCase(Locale.ROOT).endsWith(name)",
                "problem.message().equals(\"closed\")",
                "String why = String.valueOf(failure.getMessage()); why.matches(form);",
                "FORM.matcher(failure.getMessage()).find()",
                "catch (IOException failure) { failure.toString().contains(key); }",
                "Stream.of(\"reset\").anyMatch(String.valueOf(failure.getMessage())::contains)",
                "Stream.of(\"reset\", \"broken pipe\").anyMatch(text::contains)",
                "line.startsWith(\"NOTE unlike\")",
                "String GONE = \"is gone\"; text.contains(GONE);",
                "text.endsWith(Messages.REVOKED)",
                "Messages.REVOKED.equals(text)"
            })
    void aSearchIsDetected(String code) {
        assertEquals(Set.of("a.Subject"), offenders(code));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "log(\"it has failed: \" + failure.getMessage())",
                "String text = failure.getMessage(); text.equals(lastLogged);",
                "file.toString().endsWith(\".jar\")",
                "key.startsWith(Messages.PREFIX)",
                "// failure.getMessage().contains(key)"
            })
    void otherUsesOfTextAreAllowed(String code) {
        assertEquals(Set.of(), offenders(code));
    }

    private static Set<String> offenders(String code) {
        String constants = "String REVOKED = \"it was revoked\"; String PREFIX = \"ssl.\";";
        return MessageSearches.find(Map.of("a.Subject", code, "b.Messages", constants))
                .keySet();
    }

    private static String className(SourceModule module, Path file) {
        Path relative = module.folder().resolve("src/main/java").relativize(file);
        return relative.toString().replaceAll("[/\\\\]", ".").replaceAll("^io\\.zookit\\.|\\.java$", "");
    }
}
