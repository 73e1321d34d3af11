/**
 * An ordinary HTTP service whose clients retry a request when the response is lost. {@code
 * endpoint-naive} applies every request, including retries. {@code endpoint-idempotent} applies
 * each idempotency key once.
 *
 * <p>The clients time out after one second, and retry up to three times with the same {@code
 * Idempotency-Key} header. {@code endpoint-naive} also restarts at 0 after a crash. {@code
 * endpoint-idempotent} returns the first response to every duplicate. It survives crashes and power
 * loss, because a key and its effect are one journal line, which is durable before the response. A
 * request without a key always adds one.
 *
 * <p>{@code endpoint-idempotent} keeps its keys forever, so a client may retry at any time. A
 * service with millions of requests a day would expire keys that are older than its clients'
 * longest retry period.
 *
 * <p>{@code POST /add} returns the count after the addition, and {@code GET /count} the count. In
 * the correct variant, {@code GET /added} returns the keys of all additions, one per line. In
 * simulation, the same service classes run behind {@code HttpNode}.
 */
@NullMarked
package dev.ordeal.systems.endpoint;

import org.jspecify.annotations.NullMarked;
