package booking;

/** A change of a booking. Its versions count from 1. */
record BookingEvent(long bookingId, Booking.Status status, int version) {
  static final String TOPIC = "bookings";
}
