package booking;

import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;

@Entity
class Booking {
  enum Status {
    NEW,
    PAID,
    CANCELLED
  }

  @Id
  @GeneratedValue(strategy = GenerationType.IDENTITY)
  Long id;

  String requestKey;
  String customer;

  @Enumerated(EnumType.STRING)
  Status status = Status.NEW;

  int version = 1;

  protected Booking() {}

  Booking(String requestKey, String customer) {
    this.requestKey = requestKey;
    this.customer = customer;
  }
}
