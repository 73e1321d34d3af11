/**
 * The parts of a replicated state machine that do not depend on the consensus protocol: a durable
 * log, a key-value store, sessions that deduplicate commands, and majority quorums.
 *
 * <p>See Schneider, <a href="https://doi.org/10.1145/98163.98167">Implementing Fault-Tolerant
 * Services Using the State Machine Approach</a>, 1990.
 */
@NullMarked
package dev.ordeal.systems.replicated;

import org.jspecify.annotations.NullMarked;
