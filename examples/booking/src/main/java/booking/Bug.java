package booking;

/** The bugs that the property {@code bug} switches on. */
public enum Bug {
  NONE,
  /** The listener hands each event to an executor, so its offset is committed before the work. */
  EARLY_COMMIT,
  /**
   * The relay deletes outbox rows without waiting for the broker's acknowledgement. An event can
   * then be lost, or be overtaken by the next one from the other replica.
   */
  UNCHECKED_SEND,
  /** The relays read only ids above the last one that was sent, but ids do not commit in order. */
  OUTBOX_CURSOR,
  /** The relays skip each other's locked rows, so one can overtake the other. */
  PARALLEL_RELAYS,
  /** The idempotency key is ignored, so a repeated request creates a second booking. */
  IGNORED_KEY
}
