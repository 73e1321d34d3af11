package dev.ordeal.harness.cluster.simulated;

/** The consumers of random numbers. Each has its own stream, so that they are independent. */
enum RandomStream {
  NETWORK,
  CLIENTS,
  NODE,
  DISK
}
