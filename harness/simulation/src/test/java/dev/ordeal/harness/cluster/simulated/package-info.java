/** Tests of the simulated backend, including guarantees that only it gives, such as determinism. */
@NullMarked
package dev.ordeal.harness.cluster.simulated;

import org.jspecify.annotations.NullMarked;
