/**
 * Multi-hop networks whose nodes forward packets for each other, with static routes (buggy) or
 * link-state routing (correct).
 */
@NullMarked
package dev.ordeal.systems.network;

import org.jspecify.annotations.NullMarked;
