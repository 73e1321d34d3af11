package dev.ordeal.projects;

import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs the trial of the booking service, from its jar. It runs alone: on a share of two cores, its
 * two Spring applications do not restart within their start timeout.
 */
@Tag("benchmark")
class BookingIT {
  @Test
  void the_booking_service_passes() throws IOException, InterruptedException {
    Programs.assumeInstalled();
    Example.copy("booking").assertIntegrationTestsPass(Example.quick(Map.of()));
  }
}
