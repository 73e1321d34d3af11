package dev.ordeal.harness.cluster;

import java.nio.file.Path;

/**
 * The seed and the folders with which a {@link Backend} opens a cluster.
 *
 * @param seed the seed of the trial, for the random choices of simulated networks and proxies
 * @param logs an existing folder for one log file per node, such as {@code n1.log}
 * @param data an existing folder for the nodes' durable data; deleted when the cluster closes
 */
public record Site(long seed, Path logs, Path data) {}
