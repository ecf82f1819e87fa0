package io.zookit.tck;

import static org.junit.jupiter.api.Assertions.assertThrows;

import io.zookit.model.Id;
import io.zookit.model.Permissions;
import io.zookit.spi.PluginContext;
import io.zookit.spi.auth.AccessRequest;
import io.zookit.spi.authorization.Authorizer;
import io.zookit.spi.authorization.AuthorizerProvider;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Checks that {@link AuthorizerContract} fails for typical mistakes, and passes without them. */
class BrokenAuthorizersAreCaughtTest {
    private static final Id ALICE = new Id("sasl", "alice");

    @Test
    void aCorrectAuthorizerPasses() throws Exception {
        AuthorizerContract contract =
                contract((identities, request) -> identities.contains(ALICE) && isBelowA(request));
        contract.theSamplesAreDecidedAsExpected();
        contract.theOrderOfIdentitiesDoesNotMatter();
        contract.theSameIdInAnotherSchemeGrantsNothing();
        contract.everyInstanceAndThreadGetsTheSameResults();
        contract.fullAccessImpliesEveryPermissionOnEveryPath();
    }

    @Test
    void aPrefixThatIgnoresTheSlash() {
        assertThrows(
                AssertionError.class,
                contract((identities, request) -> request.path().startsWith("/a"))::theSamplesAreDecidedAsExpected);
    }

    @Test
    void onlyTheFirstIdentity() {
        assertThrows(
                AssertionError.class,
                contract((identities, request) -> identities.get(0).equals(ALICE))::theOrderOfIdentitiesDoesNotMatter);
    }

    @Test
    void anIgnoredScheme() {
        Authorizer byName = (identities, request) ->
                identities.stream().anyMatch(each -> each.id().equals("alice"));
        assertThrows(AssertionError.class, contract(byName)::theSameIdInAnotherSchemeGrantsNothing);
    }

    @Test
    void fullAccessForARestrictedClient() {
        Authorizer generous = new Authorizer() {
            @Override
            public boolean allows(List<Id> identities, AccessRequest request) {
                return isBelowA(request);
            }

            @Override
            public boolean allowsFullAccess(List<Id> identities) {
                return identities.contains(ALICE);
            }
        };
        assertThrows(AssertionError.class, contract(generous)::fullAccessImpliesEveryPermissionOnEveryPath);
    }

    private static boolean isBelowA(AccessRequest request) {
        return request.path().startsWith("/a/");
    }

    private record Provider(String id, Authorizer authorizer) implements AuthorizerProvider {
        @Override
        public Authorizer create(PluginContext context) {
            return authorizer;
        }
    }

    private static AuthorizerContract contract(Authorizer authorizer) {
        return new AuthorizerContract() {
            @Override
            protected AuthorizerProvider provider() {
                return new Provider("sample", authorizer);
            }

            @Override
            protected Map<String, String> settings() {
                return Map.of();
            }

            @Override
            protected List<Access> allowed() {
                return List.of(new Access(ALICE, "/a/x", Permissions.WRITE));
            }

            @Override
            protected List<Access> denied() {
                return List.of(new Access(ALICE, "/ab", Permissions.WRITE));
            }
        };
    }
}
