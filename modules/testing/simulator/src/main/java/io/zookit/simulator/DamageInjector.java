package io.zookit.simulator;

import io.zookit.model.Zxid;
import io.zookit.simulator.storage.SimulatedStorageLocation;
import io.zookit.simulator.storage.StoredDataView;
import io.zookit.simulator.storage.StoredTxn;
import io.zookit.simulator.world.RandomStream;
import io.zookit.tck.SimulatedDisk;
import io.zookit.tck.internal.FileDamage;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * Damages the files of a server. Checks invariant I34: the server then either distrusts its data or recovers all of
 * it. Damage that is documented as undetectable is not injected.
 */
final class DamageInjector {
    private static final List<String> FILE_KINDS = List.of("log", "snapshot", "");
    private static final int HEX = 16;
    private static final int POSITION_FIXED_FIELDS = 4;

    private final World world;
    private final RandomStream random;

    /** The content of each file when it was first seen, by server id and path. */
    private final Map<String, byte[]> olderCopies = new HashMap<>();

    private long membershipDamagedMicros = -1;

    DamageInjector(World world) {
        this.world = world;
        random = world.random.named("file damage");
    }

    /** Saves a copy of each new file of a server. */
    void copyFiles(SimulatedServer server) {
        for (Path file : SimulatedStorageLocation.files(server.disk())) {
            olderCopies.putIfAbsent(
                    key(server, file), server.disk().content(file).clone());
        }
    }

    private static String key(SimulatedServer server, Path file) {
        return server.id() + ":" + file;
    }

    /** Checks the deletion of each log file on a copy of the disk, because random damage rarely removes the end of an epoch. */
    void checkDeletions(SimulatedServer server) {
        for (Path file : files(server.disk(), "log")) {
            SimulatedDisk damaged = server.disk().afterKill();
            inject(FileDamage.DELETION, damaged, file, new byte[0], random);
            String what = "the deletion of " + file;
            if (losesUnrecordedWrites(server, server.storage(), server.recoveredFromDamage(damaged, what), what)) {
                world.trace(server.id(), "undetectable deletion", 0, 0);
            }
        }
    }

    /** Corrupts the newest snapshot of a running server, if an older one and the log can replace it. */
    static void corruptSnapshot(SimulatedServer server, RandomStream random) {
        SimulatedDisk copy = server.disk().afterKill();
        String suffix = Long.toHexString(server.storage().snapshotZxid());
        for (Path file : files(copy, "snapshot")) {
            if (file.toString().endsWith(suffix) && server.disk().files().contains(file)) {
                inject(FileDamage.FLIP, copy, file, new byte[0], random);
                byte[] corrupt = copy.content(file);
                if (!server.recoveredFromDamage(copy, "FLIP of " + file).awaitsRepair()) {
                    server.overwrite(file, corrupt);
                }
                return;
            }
        }
    }

    private static List<Path> files(SimulatedDisk disk, String prefix) {
        return SimulatedStorageLocation.files(disk).stream()
                .filter(file -> String.valueOf(file.getFileName()).startsWith(prefix) && disk.content(file).length > 0)
                .toList();
    }

    /** Damages a random file of a stopped server. */
    void inject(SimulatedServer server) {

        SimulatedDisk damaged = server.disk().afterKill();
        List<Path> files = files(damaged, random.of(FILE_KINDS));
        if (files.isEmpty()) {
            return;
        }
        Path file = random.of(files);
        FileDamage damage = random.of(List.of(FileDamage.values()));
        inject(damage, damaged, file, olderCopies.getOrDefault(key(server, file), new byte[0]), random);
        String what = damage + " of " + file;
        world.trace.log("server " + server.id() + ": " + what);
        if (String.valueOf(file.getFileName()).startsWith("log") && hasDamagedMarker(server)) {
            // Without a log file, a marker that names another directory looks like a changed dataLogDir.
            return;
        }
        boolean isMembership = file.toString().contains("membership");
        if (isMembership && (membershipDamagedMicros == world.agenda.nowMicros() || hasOutdatedCopy(server))) {
            // One current copy must survive.
            return;
        }
        membershipDamagedMicros = isMembership ? world.agenda.nowMicros() : membershipDamagedMicros;
        StoredDataView before = server.storage();
        StoredDataView after = server.recoveredFromDamage(damaged.afterKill(), what);
        if ((file.toString().endsWith("Epoch") && losesEpoch(before, after))
                || losesUnrecordedWrites(server, before, after, what)) {
            world.trace(server.id(), "undetectable damage", 0, 0);
            return;
        }
        world.trace(server.id(), "damage " + damage, 0, 0);
        server.replaceDisk(damaged);
    }

    /** Damages a file that is not empty, at a random offset. */
    private static void inject(FileDamage damage, SimulatedDisk disk, Path file, byte[] older, RandomStream random) {
        int offset = random.below(FileDamage.usedLength(disk.content(file)));
        int bits = damage == FileDamage.FLIP ? 1 << random.below(Byte.SIZE) : 0;
        damage.apply(
                disk, file, damage == FileDamage.ZEROED_BLOCK ? FileDamage.blockStart(offset) : offset, bits, older);
    }

    /** Returns whether a crash has come between the two writes of a membership. */
    private static boolean hasOutdatedCopy(SimulatedServer server) {
        List<String> copies = files(server.disk(), "value.membership").stream()
                .filter(file -> !file.toString().endsWith("Settled"))
                .map(file -> new String(server.disk().content(file), StandardCharsets.UTF_8))
                .map(text -> text.substring(text.indexOf('\n') + 1))
                .toList();
        return copies.size() < 2 || !copies.get(0).equals(copies.get(1));
    }

    private boolean hasDamagedMarker(SimulatedServer server) {
        return files(server.disk(), "dataLogDir").stream()
                .anyMatch(file -> !Arrays.equals(server.disk().content(file), olderCopies.get(key(server, file))));
    }

    /** Returns whether an epoch has become another plausible number, or the only record of the accepted one is gone. */
    private static boolean losesEpoch(StoredDataView before, StoredDataView after) {
        return after.awaitsRepair()
                ? after.epochs().accepted() != before.epochs().accepted()
                : !after.epochs().equals(before.epochs());
    }

    /** Returns whether transactions are missing unnoticed. It is a violation if a stored value shows that one of them was durable. */
    private boolean losesUnrecordedWrites(
            SimulatedServer server, StoredDataView before, StoredDataView after, String what) {
        if (after.awaitsRepair()) {
            return false;
        }
        List<Long> position = Arrays.stream(before.value("durablePosition").split(" ", -1))
                .filter(field -> !field.isEmpty())
                .map(field -> Long.parseLong(field, HEX))
                .toList();
        boolean hasEnd =
                !position.isEmpty() && position.get(2) == before.epochs().accepted();
        long durableZxid = Math.max(before.savedFloor(), hasEnd ? position.get(1) : 0);
        if (after.lastZxid() < durableZxid) {
            throw server.breaks("I34", "accepts data without " + Zxid.text(durableZxid) + " after " + what);
        }
        NavigableSet<Long> gaps = gaps(after);
        if (position.stream().skip(POSITION_FIXED_FIELDS).anyMatch(gaps::contains)) {
            throw server.breaks("I34", "accepts a log that skips " + Zxid.text(gaps.last()) + " after " + what);
        }
        if (!gaps.isEmpty()) {
            world.trace(server.id(), "unrecorded end of an epoch", gaps.last(), 0);
        }
        return !gaps.isEmpty() || after.lastZxid() < before.lastZxid();
    }

    /** Returns the committed zxids that a recovery would skip. */
    private NavigableSet<Long> gaps(StoredDataView data) {
        long snapshotZxid = data.validSnapshotZxid();
        NavigableSet<Long> gaps = new TreeSet<>();
        world.checkers.history().txns().stream()
                .map(StoredTxn::zxid)
                .filter(zxid -> zxid > snapshotZxid && zxid < data.lastZxid())
                .forEach(gaps::add);
        data.txns().forEach(txn -> gaps.remove(txn.zxid()));
        return gaps;
    }
}
