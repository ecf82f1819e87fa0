package io.zookit.tls;

import io.zookit.spi.SettingException;
import io.zookit.spi.Settings;
import io.zookit.tls.SelfCheck.Fault;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Loads the stores of a port, and decides which changes take effect. An unusable certificate delays neither a new CA nor a revocation.
 *
 * <p>Each list has one element, or one for each {@link Direction} if they have separate stores.
 */
record StoreReloader(TlsRules rules, Revocation revocation, RevocationFileReader reader) {
    StoreReloader(TlsRules rules, Revocation revocation) {
        this(rules, revocation, new RevocationFileReader(revocation, false));
    }

    /** The contents of the files for one direction. */
    record Contents(StoreContent keys, Optional<StoreContent> authorities, RevocationFile lists) {
        private boolean isSameAs(Contents other) {
            return Arrays.equals(digest(), other.digest()) && lists.equals(other.lists);
        }

        private byte[] digest() {
            MessageDigest digest = StoreContent.newDigest();
            keys.addTo(digest);
            authorities.ifPresent(content -> content.addTo(digest));
            return digest.digest();
        }
    }

    private interface Reader<T> {
        T read() throws StoreException;
    }

    /**
     * Loads the stores of one direction at startup.
     *
     * @param verifies whether the trust store verifies certificates, so that an unreadable revocation file is an error
     * @param failures receives the reason if the revocation file is ignored
     * @param warnings receives that reason instead if the file is empty
     */
    ServerContext load(
            Settings settings,
            String prefix,
            Direction direction,
            boolean verifies,
            List<String> failures,
            List<String> warnings) {
        StoreSettings keys = direction
                .keys(settings, prefix)
                .orElseThrow(() -> settings.invalid(
                        Direction.KEYS + ".location",
                        "required for a TLS port. Set " + prefix
                                + "keyStore.location=<file with the server's key and certificate>"));
        try {
            StoreContent own = StoreContent.ofKeys(keys);
            Optional<StoreContent> trusted = read(direction.authorities(settings, prefix));
            return build(new Contents(own, trusted, firstLists(trusted, verifies, failures, warnings)));
        } catch (StoreException unusable) {
            SettingException refusal = settings.invalid(unusable.setting(), unusable.text());
            refusal.initCause(unusable);
            throw refusal;
        }
    }

    private RevocationFile firstLists(
            Optional<StoreContent> trusted, boolean verifies, List<String> failures, List<String> warnings)
            throws StoreException {
        try {
            return nextLists(trusted, RevocationFile.NONE, warnings);
        } catch (StoreException unusable) {
            if (verifies) {
                throw unusable;
            }
            failures.add(unusable.text());
            return RevocationFile.NONE;
        }
    }

    /** Reads the revocation lists again. An empty file is a failure only if the port keeps lists that a restart would discard. */
    private RevocationFile nextLists(Optional<StoreContent> trusted, RevocationFile inUse, List<String> warnings)
            throws StoreException {
        try {
            return reader.read(trusted);
        } catch (RevocationFileReader.EmptyFileException empty) {
            if (!inUse.lists().isEmpty()) {
                throw empty;
            }
            warnings.add(empty.text());
            return inUse;
        }
    }

    /**
     * Reads the files again, and returns the contexts to use from now on.
     *
     * @param check the self-check; a change must add no kind of fault, unless the certificate in use is invalid anyway
     * @param failures receives the reasons why changes have not taken effect
     * @param warnings receives a message for each empty revocation file that replaces no lists
     */
    List<ServerContext> reload(
            List<ServerContext> inUse,
            Function<List<ServerContext>, Map<Fault, String>> check,
            Instant now,
            List<String> failures,
            List<String> warnings) {
        List<Contents> withAllChanges = new ArrayList<>();
        List<Contents> withOldKeys = new ArrayList<>();
        List<Contents> withOldStores = new ArrayList<>();
        for (ServerContext context : inUse) {
            Contents old = context.loaded().source();
            StoreContent keys = readOr(() -> StoreContent.ofKeys(old.keys().settings()), old.keys(), failures);
            Optional<StoreContent> trusted =
                    readOr(() -> read(old.authorities().map(StoreContent::settings)), old.authorities(), failures);
            // A directory that is being replaced must not look like one without revocations.
            RevocationFile lists = readOr(() -> nextLists(trusted, old.lists(), warnings), old.lists(), failures);
            lists = lists.lists().isEmpty() && !failures.isEmpty() ? old.lists() : lists;
            lists = new RequiredLists(revocation, context.loaded(), now).replacement(lists, failures);
            withAllChanges.add(new Contents(keys, trusted, lists));
            withOldKeys.add(new Contents(old.keys(), trusted, lists));
            withOldStores.add(new Contents(old.keys(), old.authorities(), lists));
        }
        // New revocations always take effect. Then try all changes, and failing that, only the new trust stores.
        List<ServerContext> withNewLists = readOr(() -> rebuild(inUse, withOldStores), inUse, failures);
        for (List<Contents> contents : List.of(withAllChanges, withOldKeys)) {
            List<ServerContext> next = readOr(() -> rebuild(withNewLists, contents), withNewLists, failures);
            if (!next.equals(withNewLists)) {
                Map<Fault, String> before = check.apply(withNewLists);
                Map<Fault, String> added = check.apply(next);
                added.keySet().removeAll(before.keySet());
                if (added.isEmpty() || before.containsKey(Fault.INVALID)) {
                    return next;
                }
                failures.add(added.values().iterator().next());
            }
        }
        return withNewLists;
    }

    private List<ServerContext> rebuild(List<ServerContext> old, List<Contents> contents) throws StoreException {
        List<ServerContext> next = new ArrayList<>();
        for (int i = 0; i < old.size(); i++) {
            next.add(contents.get(i).isSameAs(old.get(i).loaded().source()) ? old.get(i) : build(contents.get(i)));
        }
        return next;
    }

    /** Rejects DSA keys, the default of older keytool versions, unless a DSA cipher suite is enabled. */
    private ServerContext build(Contents contents) throws StoreException {
        ServerContext context = ServerContext.of(contents, revocation);
        boolean onlyDsa = context.leaves().stream()
                .allMatch(leaf -> leaf.getPublicKey().getAlgorithm().equals("DSA"));
        if (onlyDsa && rules.cipherSuites().stream().noneMatch(suite -> suite.contains("_DSS_"))) {
            StoreSettings keys = contents.keys().settings();
            throw keys.wrongLocation(
                    keys.location()
                            + " has a DSA key, which no enabled cipher suite can use. Issue a certificate for an RSA or EC key.");
        }
        return context;
    }

    private static Optional<StoreContent> read(Optional<StoreSettings> authorities) throws StoreException {
        return authorities.isPresent() ? Optional.of(StoreContent.ofAuthorities(authorities.get())) : Optional.empty();
    }

    private static <T> T readOr(Reader<T> reader, T old, List<String> failures) {
        try {
            return reader.read();
        } catch (StoreException unusable) {
            failures.add(unusable.text());
            return old;
        }
    }
}
