package io.zookit.pipeline.setup;

import io.zookit.integrity.DataRepair;
import io.zookit.monitoring.audit.AuditLog;
import io.zookit.pipeline.thread.Workers;
import io.zookit.session.SessionIds;
import io.zookit.session.SessionPasswords;
import io.zookit.snapshotting.RecoveryProgress;
import io.zookit.spi.ServerClock;
import io.zookit.spi.auth.AuthScheme;
import io.zookit.spi.auth.IdentityGrant;
import io.zookit.spi.authorization.Authorizer;
import io.zookit.spi.consensus.Consensus;
import io.zookit.spi.protocol.ProtocolExtension;
import io.zookit.spi.session.SessionExpiry;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.transport.Transport;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadFactory;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * The dependencies of a pipeline: the selected plugins, and the sources of time, randomness and threads.
 *
 * @param transport accepts client connections; not shared, and its lifecycle is managed by the pipeline's creator
 * @param consensus decides which transactions are committed
 * @param storage the storage, already open
 * @param repair the owner of that storage
 * @param expiry detects sessions that have timed out
 * @param schemes the authentication schemes, in the order in which they are consulted
 * @param grants the plugins that grant additional identities
 * @param authorizers the authorization plugins by id, in the order in which they are consulted
 * @param extensions the plugins that add operations
 * @param clock the server's clock
 * @param random the server's random source, used by the startup thread and the state thread
 * @param threads returns the thread factory for a role
 * @param workers runs the background jobs
 * @param sessionIds generates the ids of new sessions
 * @param passwords generates and verifies session passwords
 * @param progress receives the progress of recovery
 * @param fatal handles errors that the server cannot survive
 * @param audit records the changes that clients make
 */
public record PipelineParts(
        Transport transport,
        Consensus consensus,
        Storage storage,
        DataRepair repair,
        SessionExpiry expiry,
        List<AuthScheme> schemes,
        List<IdentityGrant> grants,
        Map<String, Authorizer> authorizers,
        List<ProtocolExtension> extensions,
        ServerClock clock,
        RandomGenerator random,
        Function<String, ThreadFactory> threads,
        Workers workers,
        SessionIds sessionIds,
        SessionPasswords passwords,
        RecoveryProgress progress,
        FatalErrorHandler fatal,
        AuditLog audit) {}
