/**
 * A key-value store replicated with Raft, in which a leader appends commands to a replicated log.
 *
 * <p>"Raft paper" refers to Ongaro and Ousterhout, <a
 * href="https://www.usenix.org/conference/atc14/technical-sessions/presentation/ongaro">In Search
 * of an Understandable Consensus Algorithm</a>, 2014. "Ongaro's thesis" is <a
 * href="https://github.com/ongardie/dissertation">Consensus: Bridging Theory and Practice</a>,
 * 2014.
 *
 * <p>{@code RaftNode} dispatches each message to a component: {@code Election} requests votes,
 * {@code Term} stores the term and vote, and {@code Leader} commits entries.
 */
@NullMarked
package dev.ordeal.systems.raft;

import org.jspecify.annotations.NullMarked;
