package io.zookit.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ArgumentsTest {
    private static final Command SET =
            new Command("set", "path data [-s] [-v version]", Set.of("s"), Set.of("v"), 2, (shell, arguments) -> {});

    @Test
    void quotedPartsAreOneWord() {
        assertEquals(List.of("set", "/a", "x y", "", "it's"), Arguments.split(" set /a \"x y\"  ''  \"it's\" "));
    }

    @Test
    void optionsAreAcceptedInAnyPosition() {
        Arguments arguments = Arguments.of(SET, List.of("-s", "/a", "data", "-v", "3"));
        assertEquals(List.of("/a", "data"), arguments.operands());
        assertTrue(arguments.has("s"));
        assertEquals(3, arguments.number("v", -1));
    }

    @Test
    void dataMayBeginWithADash() {
        assertEquals(List.of("/a", "-5"), Arguments.of(SET, List.of("/a", "-5")).operands());
    }

    @Test
    void twoDashesEndTheOptions() {
        Arguments arguments = Arguments.of(SET, List.of("-v", "3", "--", "/a", "-s", "--"));
        assertEquals(List.of("/a", "-s", "--"), arguments.operands());
        assertEquals(Set.of(), arguments.flags());
    }

    @Test
    void missingOrUnknownArgumentsAreNamed() {
        assertFailure("Unrecognized option: -x", "-x", "/a", "b");
        assertFailure("Missing argument for option: v", "/a", "b", "-v");
        assertFailure("-v needs a whole number, not one", "/a", "b", "-v", "one");
    }

    private static void assertFailure(String expected, String... words) {
        String message = assertThrows(
                        CommandException.class,
                        () -> Arguments.of(SET, List.of(words)).number("v", -1))
                .getMessage();
        assertTrue(message.contains(expected), message);
    }
}
