package orders;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** An order that the warehouse has not confirmed yet. */
@Entity
@Table(name = "outbox")
class OutboxEntry {
  @Id
  @GeneratedValue(strategy = GenerationType.IDENTITY)
  Long id;

  long orderId;

  protected OutboxEntry() {}

  OutboxEntry(long orderId) {
    this.orderId = orderId;
  }
}
