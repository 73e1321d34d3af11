package dev.ordeal.workloads.conformance;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Lists all entries of the conformance suite. */
final class Entries {
  private Entries() {}

  static List<Entry> all() {
    var all = new ArrayList<Entry>();
    all.addAll(ServiceEntries.all());
    all.addAll(CoordinationEntries.all());
    all.addAll(List.of(HeartbeatDetector.entry(), RoutedRing.entry()));
    all.addAll(TransactionEntries.all());
    all.addAll(OrderService.entries());
    all.addAll(BookingService.entries());
    all.addAll(LogBroker.entries());
    return all;
  }

  /** Returns the entries whose names match {@code -Dordeal.workloads}; by default all. */
  static Stream<Entry> selected() {
    String pattern = System.getProperty("ordeal.workloads", ".*");
    return all().stream().filter(entry -> entry.name().matches(pattern));
  }
}
