package dev.ordeal.systems.paxos;

import java.time.Duration;

/**
 * The timeouts of a Multi-Paxos node.
 *
 * @param timeout the request timeout
 * @param retry the retransmission interval, which is also the leader's heartbeat interval
 * @param election the minimum time without a leader before a node starts an election
 */
record Timings(Duration timeout, Duration retry, Duration election) {}
