/**
 * Example systems under test. They are grouped into families that solve the same problem, such as
 * locking or leader election. Each family has naive or buggy variants, and at least one correct
 * variant.
 *
 * <p>Each variant's class describes its protocol, and its guarantee or its bug. The class that
 * defines a family, such as {@code lock.Locks}, lists the options. Each package lists its requests.
 * The trials of a family are in the test package of the same name.
 *
 * <h2>Wire format</h2>
 *
 * <p>Each message is one line of JSON over TCP, in UTF-8, at most 1 MiB long and nested at most 100
 * levels deep:
 *
 * <pre>{@code
 * {"src":"c12","dest":"n1","body":{"type":"acquire","msg_id":1,"owner":"p3"}}
 * }</pre>
 *
 * <p>A client numbers its requests in {@code msg_id}, counting upwards from any number, and the
 * body of the response has that number in {@code in_reply_to}. A node drops a request as a
 * duplicate if it has already seen its number from the same {@code src}, or if the number is 64 or
 * more below the highest number from that {@code src}.
 *
 * <p>Every node supports two requests. {@code role} returns {@code role_ok {role}}, which is {@code
 * leader} or {@code follower} as far as the node knows, and {@code ping} returns {@code ping_ok}.
 *
 * <p>An error is {@code {"type":"error","code":N,"text":".."}}. {@code port.ErrorCode} lists all
 * codes, which the systems use as follows:
 *
 * <ul>
 *   <li>0: the request may still take effect. The node got no response from a majority, or from the
 *       first node, to which it had forwarded the request.
 *   <li>10: the request type is not supported.
 *   <li>11: the request had no effect. No majority responded and nothing had been proposed yet, a
 *       vote in two-phase commit is missing, a key is locked by a transaction in doubt, or the
 *       request was not sent because the coordinator is not responding.
 *   <li>12: a field is missing or has the wrong type, or the line is not JSON.
 *   <li>14: in {@code 2pc-replicated}, the transaction was aborted before the commit decision was
 *       written.
 *   <li>22: a precondition failed. The lock is held, the client is not the holder, the token is
 *       stale, a sum would become negative, or a value is not a list or not an integer.
 *   <li>30: an older transaction needed the same keys, or the wait for a lock timed out.
 * </ul>
 *
 * <p>Each node opens one connection to each peer and only sends on it. It receives the peer's
 * messages on the connection that the peer opened. Cutting one link therefore blocks exactly one
 * direction.
 *
 * <h2>Logs</h2>
 *
 * <p>A node logs role changes, errors and the durations of its phases, each on one line with a
 * timestamp. Two phases measure a restart. {@code recovery-load} is the time to read the log on
 * disk, on real nodes only. {@code recovery-resume} is the time from then until the node has
 * recovered and has no transaction in doubt.
 *
 * <h2>Design decisions</h2>
 *
 * <ul>
 *   <li>A node exits when its disk fails, because it can no longer keep its durability guarantee.
 *   <li>A real node keeps its records in a checksummed file, and does not start if that file is
 *       corrupt. Anomalies that need a corrupt disk therefore appear only in simulation.
 *   <li>A node deduplicates requests in memory only. If the network repeats a request across a
 *       restart, the request is executed twice. TCP never does that, and a simulated network should
 *       not delay a duplicate for longer than a restart takes.
 *   <li>The first request after a node's restart may fail with error 11. The node rejects a request
 *       that was addressed to its previous incarnation, because that request might be a duplicate.
 * </ul>
 */
@NullMarked
package dev.ordeal.systems;

import org.jspecify.annotations.NullMarked;
