/** Tests of the process backend: startup, startup failures, faults and cleanup. */
package dev.ordeal.harness.cluster.processes;
