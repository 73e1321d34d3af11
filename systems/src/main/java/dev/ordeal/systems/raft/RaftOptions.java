package dev.ordeal.systems.raft;

import java.time.Duration;

/**
 * The configuration of a Raft cluster.
 *
 * @param members the number of nodes that are initially members
 * @param heartbeat the leader's heartbeat interval
 * @param election the minimum election timeout; the actual timeout is random, up to twice this
 *     value
 * @param timeout the request timeout
 * @param snapshot the number of entries that the log accumulates before it is compacted into a
 *     snapshot
 */
record RaftOptions(
    int members, Duration heartbeat, Duration election, Duration timeout, int snapshot) {}
