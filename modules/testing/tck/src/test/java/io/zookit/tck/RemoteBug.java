package io.zookit.tck;

/** A deliberate bug of a {@link MemoryDatabase}, with the test that must detect it and a part of the remedy that it must name. */
enum RemoteBug {
    NONE("", ""),
    DEFAULT_NAME("aRequiredSettingNamesTheData", "no default"),
    PASSWORD_IN_LOCATION("theLocationNamesTheDataWithoutAPassword", "without a password"),
    LOCATION_WITHOUT_NAME("theLocationNamesTheDataWithoutAPassword", "name of the data"),
    MISSING_BLOB_FAILS("newDataIsEmpty", "no bytes from read()"),
    IGNORES_NAME("dataWithAnotherNameIsIndependent", "for each name of the data"),
    NAMED_AFTER_DIRECTORY("noLocalFileAffectsTheData", "by the settings alone"),
    WRITES_LOCAL_FILE("noLocalFileAffectsTheData", "neither directory"),
    CACHES_LEASE("anotherConnectionSeesEachChangeAtOnce", "cache neither"),
    BUFFERS_APPENDS("anotherConnectionSeesEachChangeAtOnce", "Commit each change"),
    FIRST_LEASE_OVERWRITES("onlyTheCurrentLeaseIsReplaced", "also with an empty string"),
    FIRST_LEASE_NOT_ATOMIC("oneOfSeveralServersGetsTheLease", "unique key"),
    TAKEOVER_NOT_ATOMIC("oneOfSeveralServersGetsTheLease", "one atomic statement"),
    CREATES_TABLES_TWICE("severalServersCanConnectToNewDataAtOnce", "concurrently"),
    APPEND_IGNORES_LEASE("aFormerOwnerChangesNothing", "compare the given lease"),
    TRUNCATE_IGNORES_LEASE("aFormerOwnerChangesNothing", "compare the given lease"),
    APPEND_WITHOUT_LOCK("noChangeCommitsAfterATakeover", "lock the lease"),
    TRUNCATE_WITHOUT_LOCK("noChangeCommitsAfterATakeover", "lock the lease"),
    STORES_TEXT("appendedBytesAreReadUnchanged", "binary column"),
    DELETES_BY_PREFIX("blobsWithSimilarNamesAreIndependent", "not a prefix"),
    EMPTY_TRUNCATION_IS_FALSE("truncationRemovesTheEndOfABlob", "return true for the current lease"),
    READS_ONE_APPEND("smallAppendsAreReadInBulk", "together"),
    READS_EVERYTHING("aLargeBlobIsReadInParts", "Limit the result"),
    EVERYTHING_IS_TEMPORARY("anUnknownFailureIsNotTemporary", "only for the errors"),
    EMPTY_IF_UNREACHABLE("anUnreachableDatabaseIsNeverEmpty", "let it throw"),
    NOTHING_IS_TEMPORARY("aLostConnectionIsReported", "Return true from isTemporary() for"),
    RECONNECTS("aLostConnectionIsReported", "Do not reconnect"),
    NO_SOCKET_TIMEOUT("aFrozenOwnerDoesNotKeepTheLeaseLocked", "timeout of the socket"),
    KEEPS_IDLE_TRANSACTION("aFrozenOwnerDoesNotKeepTheLeaseLocked", "has been idle"),
    ASYNCHRONOUS_COMMITS("committedChangesSurviveACrashOfTheDatabase", "synchronous commits"),
    CLOSE_FAILS_IF_BROKEN("aLostConnectionIsReported", "Let close() succeed");

    final String test;
    final String remedy;

    RemoteBug(String test, String remedy) {
        this.test = test;
        this.remedy = remedy;
    }
}
