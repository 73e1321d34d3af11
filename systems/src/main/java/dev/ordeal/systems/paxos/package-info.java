/**
 * Three consensus systems. {@code paxos-votes} (buggy) is a plain majority vote. {@code
 * paxos-single} runs single-decree Paxos for each slot. {@code paxos-log} is Multi-Paxos, which
 * replicates the command log of a key-value store.
 *
 * <p>Section numbers refer to Lamport, <a
 * href="https://lamport.azurewebsites.net/pubs/paxos-simple.pdf">Paxos Made Simple</a>, 2001.
 *
 * <p>In {@code paxos-votes}, slow links are enough to decide a slot twice. In the correct variants,
 * an acceptor durably promises a ballot and accepts no lower one, and a later proposer adopts any
 * value that may have been chosen. The leader of {@code paxos-log} also fills gaps in the log with
 * no-ops. It serves a read only once a value is chosen for the next slot, which proves that no
 * other leader has taken over.
 *
 * <p>All three are available while a minority is down. If the leader of {@code paxos-log} is down,
 * a failover takes 200 to 400 ms, and {@code replicated.Failover} logs its phases.
 *
 * <h2>Requests</h2>
 *
 * <p>{@code paxos-votes} and {@code paxos-single} accept {@code decide {slot, value}}, where the
 * slot is an integer and the value is not null. They return {@code decide_ok {slot, value}} with
 * the decided value, error 11 (unavailable) or error 0 (indeterminate). {@code paxos-log} accepts
 * {@code read}, {@code write} and {@code cas}, as described in the package {@code ring}.
 */
@NullMarked
package dev.ordeal.systems.paxos;

import org.jspecify.annotations.NullMarked;
