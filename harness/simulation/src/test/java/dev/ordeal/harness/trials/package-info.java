/** Fixtures for the harness tests: small trials, nodes, backends and fault plans. */
@NullMarked
package dev.ordeal.harness.trials;

import org.jspecify.annotations.NullMarked;
