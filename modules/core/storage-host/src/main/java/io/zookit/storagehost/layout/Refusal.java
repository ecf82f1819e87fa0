package io.zookit.storagehost.layout;

import io.zookit.storagehost.StoredExtent;
import java.nio.file.Path;
import java.util.List;
import java.util.SequencedMap;

/** Why a server must not start on its directories, with the values that its message needs. */
public sealed interface Refusal {
    /** A tool has committed a replacement, and must be run again. */
    record InterruptedCommand(String command) implements Refusal {}

    /** The data is in folders where its storage does not look for it. The map leads from each to the right one. */
    record WrongDirectory(SequencedMap<Path, Path> moves) implements Refusal {}

    /** The storage {@code mapdb} has files in two layouts. */
    record TwoLayouts(Path first, Path second) implements Refusal {}

    /** This user cannot write to a data directory. */
    record NotWritable(Path directory) implements Refusal {}

    /** A data directory is missing or has no storage, and must not be initialized. */
    record NotMounted(Path directory, boolean exists) implements Refusal {}

    /** The relative {@code dataDir} of the sample configuration is missing. */
    record SampleDirectoryMissing() implements Refusal {}

    /** A missing data directory cannot be created below its nearest existing ancestor. */
    record NotCreatable(Path directory, Path ancestor) implements Refusal {}

    /** Only the source of a conversion is left, in {@code data.until-TIME}. */
    record SourceSetAside(Path source, Path marker) implements Refusal {}

    /** A {@code version-2} has been restored that held no data. */
    record MarkerOnly(Path marker) implements Refusal {}

    /** Only the snapshots of {@code mapdb} have been restored, from before it took any. */
    record PlaceholderOnly(StoredCopy copy) implements Refusal {}

    /** The server would not serve a copy, and has no other data. */
    record OtherStorage(StoredCopy hidden) implements Refusal {}

    /** The selected storage is remote, and the directories have the data of a local one. */
    record LocalData(StoredCopy copy) implements Refusal {}

    /** Another storage has data too, which may have any history. */
    record SeveralStorages(DirectoryInventory found) implements Refusal {}

    /** The snapshots of Apache ZooKeeper show that it had a log, which is missing. Only a snapshot above zxid 0 has state. */
    record ApacheLogLost(Path snapshots, boolean hasState) implements Refusal {}

    /** Apache ZooKeeper has written to the source of a conversion after it was set aside. */
    record WrittenAfterConversion(Path source) implements Refusal {}

    /** The selected storage is not known to be current, because of some {@link NewerCopy} or {@link UnreadableOwner}. */
    record Outdated(List<Refusal> causes) implements Refusal {}

    /** Another storage has a newer version of the data at a location. Its extent comes from file names unless it is readable. */
    record NewerCopy(
            String location,
            StoredExtent own,
            String storage,
            List<Path> folders,
            StoredExtent extent,
            boolean isReadable)
            implements Refusal {}

    /** The recorded owner is another storage, which cannot be opened. */
    record UnreadableOwner(String owner, RuntimeException failure) implements Refusal {}
}
