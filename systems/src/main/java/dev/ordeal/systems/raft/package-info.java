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
 *
 * <h2>Variants</h2>
 *
 * <p>{@code raft} (correct) is linearizable for each key. It is available while a minority is down,
 * after 300 to 600 ms if that includes the leader. {@code raft-votes} (buggy, {@code VotesAlone})
 * is the same code without these {@code Rules}:
 *
 * <ul>
 *   <li>A node votes only for a candidate whose log is at least as up to date as its own (Raft
 *       paper, 5.4.1). Otherwise, electing a lagging node loses acknowledged writes.
 *   <li>The term and vote are durable. Otherwise, a restart allows two leaders in one term.
 *   <li>An entry of an earlier term is committed only together with an entry of the leader's own
 *       term (Raft paper, 5.4.2).
 *   <li>A read is served only after a majority has confirmed the leader (ReadIndex; Ongaro's
 *       thesis, 6.4). Otherwise, it can be stale.
 *   <li>A node first checks whether it could win an election, so that it does not depose the leader
 *       when it returns (pre-vote; Ongaro's thesis, 9.6).
 *   <li>A leader that cannot reach a majority steps down (Ongaro's thesis, 6.2).
 * </ul>
 *
 * <p>Both variants compact the log with snapshots, send a snapshot to a node that lags far behind,
 * and change the membership one node at a time. A node that is not a member receives the log but
 * does not vote, so it can serve clients and is ready to join.
 *
 * <h2>Durability</h2>
 *
 * <p>The term and vote are synced before a vote is granted or requested. Log entries and snapshots
 * are synced before a follower acknowledges them or the leader counts its own copy. Entries that
 * arrive while the disk is busy share one fsync and are sent as one batch. The commit index is
 * never synced, because a restarted node learns it from the leader.
 *
 * <h2>Requests</h2>
 *
 * <p>Any node accepts requests, and forwards them to the leader.
 *
 * <ul>
 *   <li>{@code read}, {@code write} and {@code cas} are as in the package {@code ring}. A request
 *       may be at most 512 KiB long and 80 levels deep.
 *   <li>{@code add {key, amount}} returns {@code add_ok {key, value}} with the sum, or error 22 if
 *       the value is not an integer. A key without a value counts as 0.
 *   <li>{@code session} returns {@code session_ok {session}} with a new session ID.
 *   <li>{@code join {node}} and {@code leave {node}} return {@code join_ok {version}} or {@code
 *       leave_ok {version}} once the change is committed, or if no change is needed. They return
 *       error 11 if it cannot be done in time, and error 22 for an unknown node or the last member.
 *   <li>{@code members} returns {@code members_ok {node, version, members, settled}}: the committed
 *       membership as far as this node knows.
 *   <li>{@code leader} is as in the package {@code election}.
 * </ul>
 *
 * <p>A {@code write}, {@code cas} or {@code add} that carries a {@code session} ID and an
 * increasing {@code serial} number executes only once. A retry gets the same response, whichever
 * node receives it. A session may have only one request in flight. The 1,000 most recently used
 * sessions are kept, and a request in any other session gets error 0.
 */
@NullMarked
package dev.ordeal.systems.raft;

import org.jspecify.annotations.NullMarked;
