package dev.ordeal.systems.ring;

import java.time.Duration;

/**
 * The configuration of a hash ring.
 *
 * @param replicas the number of nodes that store each key
 * @param virtualNodes the number of tokens per node
 * @param members the number of nodes that are initially on the ring
 * @param timeout the request timeout
 * @param retry how long to wait for a node's response before the request is resent
 * @param gossip the interval at which a node gossips its view
 * @param repair the interval at which a node runs anti-entropy
 */
record RingOptions(
    int replicas,
    int virtualNodes,
    int members,
    Duration timeout,
    Duration retry,
    Duration gossip,
    Duration repair) {}
