package io.zookit.auth.sasl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Test;

class IdentitiesTest {
    private static String of(String principal, String rules, boolean withoutHost, boolean withoutRealm) {
        return new Identities(NameRules.parse(rules, "HERE.ORG"), withoutHost, withoutRealm).ofPrincipal(principal);
    }

    @Test
    void hostAndRealmAreRemovedIfConfigured() {
        assertEquals("zk/host@HERE.ORG", of("zk/host@HERE.ORG", "DEFAULT", false, false));
        assertEquals("zk@HERE.ORG", of("zk/host@HERE.ORG", "DEFAULT", true, false));
        assertEquals("zk/host", of("zk/host@HERE.ORG", "DEFAULT", false, true));
        assertEquals("zk", of("zk/host@HERE.ORG", "DEFAULT", true, true));
    }

    @Test
    void noPrincipalBecomesAnotherOneByLosingItsRealm() {
        assertEquals("alice@THERE.ORG", of("alice@THERE.ORG", "DEFAULT", true, true));
        assertEquals("super@HERE.ORG", of("super@HERE.ORG", "DEFAULT", true, true));
        assertEquals("a/b/c@HERE.ORG", of("a/b/c@HERE.ORG", "DEFAULT", true, true));
    }

    @Test
    void rulesMapPrincipalsToUsers() {
        String rules = "RULE:[1:$1@$0](.*@THERE\\.ORG)s/@.*// RULE:[2:$1;$2](^.*;admin$)s/;admin$/-x/g\nDEFAULT";
        assertEquals("alice", of("alice@THERE.ORG", rules, true, true));
        assertEquals("nn-x", of("nn/admin@THERE.ORG", rules, true, true));
        assertEquals("bob", of("bob@HERE.ORG", rules, true, true));
        assertEquals("bob@ELSEWHERE.ORG", of("bob@ELSEWHERE.ORG", rules, true, true));
        assertEquals("a@THERE.ORG", of("a@THERE.ORG", "RULE:[1:$1/$0]", true, true));
        assertEquals("a\nb@THERE.ORG", of("a\nb@THERE.ORG", "RULE:[1:$1@$0]", true, false), "no user has two lines");
    }

    @Test
    void invalidRuleIsRejected() {
        for (String wrong : new String[] {
            "OTHER",
            "RULE:[x:$1]",
            "RULE:[1:$2]",
            "RULE:[1:$1](*)",
            "DEFAULT RULE",
            "RULE:[1:$1]s/(a)/$2/",
            "RULE:[1:$1]s/a/$/"
        }) {
            assertThrows(IllegalArgumentException.class, () -> NameRules.parse(wrong, "HERE.ORG"), wrong);
        }
    }
}
