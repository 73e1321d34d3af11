/** The correct counter service, which recognises a retried request by its idempotency key. */
@NullMarked
package dev.ordeal.systems.endpoint.idempotent;

import org.jspecify.annotations.NullMarked;
