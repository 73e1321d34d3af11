/**
 * Transactions across shards with two-phase commit (2PC), in five variants: a naive one, two with
 * common bugs, a correct but blocking one, and a correct one with replicated decisions.
 *
 * <ul>
 *   <li>{@code 2pc-forgetful} (buggy, {@code ForgetfulCommit}) stores no decision. Atomicity also
 *       fails if an undo message is lost.
 *   <li>{@code 2pc-impatient} (buggy, {@code ImpatientCommit}) lets a participant abort after a yes
 *       vote.
 *   <li>{@code 2pc-unlocked} (buggy, {@code UnlockedCommit}) is atomic, but releases its locks at
 *       the vote.
 *   <li>{@code 2pc-durable} (correct, {@code DurableCommit}) blocks while the coordinator is down.
 *   <li>{@code 2pc-replicated} (correct, {@code ReplicatedCommit}) resolves a failed coordinator's
 *       transactions in about {@code timeout-ms}.
 * </ul>
 *
 * <p>The first node is the coordinator and stores no shard, and every other node stores one shard.
 * In {@code 2pc-replicated}, every node is both. All variants reject a transaction that needs a
 * shard that is down. In the trials, the keys of a transaction are on several shards, so that a
 * read can reveal a transaction that committed on only some of them.
 *
 * <h2>Protocol</h2>
 *
 * <ol>
 *   <li>{@code Coordinator} asks each {@code Participant} to lock its keys, execute its part and
 *       vote.
 *   <li>The participant votes, using {@code LockTable}, {@code Shard} and {@code ParticipantLog}.
 *       Before a yes vote, its writes and locks are durable.
 *   <li>If all voted yes, the coordinator makes the decision durable in the {@code DecisionLog},
 *       and then responds to the client. An abort is presumed and needs no record.
 *   <li>The participant makes the outcome and the changed data pages durable, releases its locks
 *       and acknowledges.
 *   <li>A participant that is in doubt runs {@code CooperativeTermination} or {@code
 *       SettlingTermination}.
 * </ol>
 *
 * <p>A single-shard transaction runs the full protocol. With a one-phase shortcut, a lost vote
 * would leave the client without a definite result.
 *
 * <p>Each coordinator logs the duration of its phases, as in {@code phase prepare took 1.250ms}.
 * The phases are {@code request} (until the participants are contacted), {@code prepare} (until the
 * last vote), {@code decide} (until the decision is durable) and {@code commit} (until the last
 * acknowledgement).
 *
 * <h2>Requests</h2>
 *
 * <ul>
 *   <li>{@code txn} is described in the package {@code transaction}. Errors 22, 30, 14 and 11 mean
 *       that the transaction did not and will not commit. Error 0 is indeterminate.
 *   <li>{@code doubts} returns {@code doubts_ok {txns}}: the IDs ({@code TxnId}) of the
 *       transactions for which this node voted yes and knows no decision.
 *   <li>{@code role} reports {@code leader} if the node is a coordinator.
 * </ul>
 */
@NullMarked
package dev.ordeal.systems.commit;

import org.jspecify.annotations.NullMarked;
