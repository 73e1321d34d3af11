package shop;

/** The mistakes that {@code --shop.bug} switches on. Each constant is used in one class. */
public enum Bug {
  /** The correct shop. */
  NONE,
  /** {@link Events} publishes after the commit, instead of through an outbox. */
  DUAL_WRITE,
  /** {@link Payments} retries a charge without an idempotency key. */
  NO_IDEMPOTENCY_KEY,
  /** {@link Orders} assumes that a transaction that threw an exception was rolled back. */
  RETRIED_COMMIT,
  /** {@link Inbox} acknowledges messages before it processes them. */
  EARLY_ACK,
  /** {@link Shipping} skips the cache when a message is delivered again. */
  LOST_INVALIDATION,
  /** {@link Stock} checks and then updates, under a lock that only one replica sees. */
  CHECK_THEN_ACT,
  /** {@link Invoicing} assumes that it still holds its lease. */
  UNFENCED_LEASE,
  /** {@link Shop} keeps the JDBC driver's default, which is to wait for a response forever. */
  NO_SOCKET_TIMEOUT,
  /** {@link Refunds} cancels abandoned orders without refunding them. */
  NO_COMPENSATION
}
