/**
 * An ordinary HTTP service whose clients retry a request when the response is lost. The manual's
 * first trial tests it. {@code endpoint-naive} applies every request, including retries. {@code
 * endpoint-idempotent} applies each idempotency key once.
 */
@NullMarked
package dev.ordeal.systems.endpoint;

import org.jspecify.annotations.NullMarked;
