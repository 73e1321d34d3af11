/** Tests of the backend for systems that are already running. */
package dev.ordeal.harness.cluster.running;
