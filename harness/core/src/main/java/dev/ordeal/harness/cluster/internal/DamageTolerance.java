package dev.ordeal.harness.cluster.internal;

import java.util.List;

/**
 * The capability that holds the user's declaration that some services survive damage to the files
 * of a minority of their nodes.
 *
 * @param nodes the nodes of those services
 */
public record DamageTolerance(List<String> nodes) {}
