package booking;

import booking.Booking.Status;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.http.HttpStatus;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

@RestController
@Transactional
class BookingController {
  record Request(String customer) {}

  record Response(long id, String customer, Status status) {
    static Response of(Booking booking) {
      return new Response(booking.id, booking.customer, booking.status);
    }
  }

  private final BookingRepository bookings;
  private final Outbox outbox;
  private final Bug bug;

  BookingController(BookingRepository bookings, Outbox outbox, @Value("${bug}") Bug bug) {
    this.bookings = bookings;
    this.outbox = outbox;
    this.bug = bug;
  }

  /** Of two concurrent requests with one key, the second violates the unique key and fails. */
  @PostMapping("/bookings")
  @ResponseStatus(HttpStatus.CREATED)
  Response create(@RequestHeader("Idempotency-Key") String key, @RequestBody Request request) {
    if (bug == Bug.IGNORED_KEY) {
      return Response.of(insert(null, request));
    }
    return Response.of(bookings.findByRequestKey(key).orElseGet(() -> insert(key, request)));
  }

  private Booking insert(String key, Request request) {
    var booking = bookings.save(new Booking(key, request.customer()));
    outbox.add(booking);
    return booking;
  }

  @PostMapping("/bookings/{id}/pay")
  Response pay(@PathVariable long id) {
    return close(id, Status.PAID);
  }

  @PostMapping("/bookings/{id}/cancel")
  Response cancel(@PathVariable long id) {
    return close(id, Status.CANCELLED);
  }

  private Response close(long id, Status status) {
    var booking =
        bookings
            .findLockedById(id)
            .orElseThrow(() -> new ResponseStatusException(HttpStatus.NOT_FOUND));
    if (booking.status == Status.NEW) {
      booking.status = status;
      booking.version++;
      outbox.add(booking);
    } else if (booking.status != status) {
      throw new ResponseStatusException(HttpStatus.CONFLICT);
    }
    return Response.of(booking);
  }
}
