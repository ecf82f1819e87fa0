package io.zookit.assembly.faults;

import io.zookit.assembly.fixture.Member;
import java.util.List;

/**
 * What the resident clients of a {@link Workload} experienced during a period.
 *
 * @param longestPauseMillis the longest time in which none of them had a write acknowledged
 */
record Disruption(List<LostSession> lostSessions, List<Disconnect> disconnects, long longestPauseMillis) {
    /**
     * A session that expired, or that its client gave up. Those of roamers are included, because they must survive too.
     *
     * @param home the member that the client prefers
     * @param local whether the session may have been a local session
     */
    record LostSession(String client, WorkloadClient.Role role, Member home, boolean local) {
        @Override
        public String toString() {
            return client + (local ? " (local session)" : "");
        }
    }

    /**
     * A connection that ended against the client's will.
     *
     * @param failedRequests the number of requests that were pending
     */
    record Disconnect(String client, int server, String cause, int failedRequests) {}

    long lostResidentSessions() {
        return lostSessions.stream()
                .filter(session -> session.role().isResident())
                .count();
    }

    int failedRequests() {
        return disconnects.stream().mapToInt(Disconnect::failedRequests).sum();
    }

    @Override
    public String toString() {
        return "%d lost sessions, %d disconnects, %d failed requests, longest pause %d ms"
                .formatted(lostResidentSessions(), disconnects.size(), failedRequests(), longestPauseMillis);
    }
}
