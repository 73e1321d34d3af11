/**
 * Registers this module's plan parser with the harness. The subpackages implement faults and plans
 * without depending on the public types in {@code dev.ordeal.nemesis}. None of this is API.
 */
@NullMarked
package dev.ordeal.nemesis.internal;

import org.jspecify.annotations.NullMarked;
