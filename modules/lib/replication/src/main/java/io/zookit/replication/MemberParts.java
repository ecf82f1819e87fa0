package io.zookit.replication;

import io.zookit.spi.ServerClock;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;

/**
 * The dependencies of an ensemble member.
 *
 * @param votes the election connections
 * @param links the quorum connections
 * @param loop the event loop, which owns the member; runs tasks from any thread sequentially, in submission order
 * @param requests like {@code loop}, but for calls from the local request pipeline; it may defer them until the
 *     pipeline has finished its current batch of work
 * @param clock the source of time
 * @param random the only source of randomness
 * @param missingData reports missing data to the operator
 * @param listener is notified of membership changes
 */
public record MemberParts(
        MemberLinks.Votes votes,
        MemberLinks links,
        Executor loop,
        Executor requests,
        ServerClock clock,
        RandomGenerator random,

        MissingData missingData,
        MembershipListener listener) {}
