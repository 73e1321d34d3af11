package dev.ordeal.toxiproxy.internal.proxy;

import dev.ordeal.toxiproxy.internal.model.Stream;
import java.net.InetAddress;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * The cumulative byte counters of the Toxiproxy server, labelled by direction, proxy, listen
 * address and upstream. A counter is kept after its proxy is deleted. Counters are updated as data
 * flows, whereas the original Toxiproxy updates them only when a connection ends. This class also
 * holds the source ports from which Ordeal's own probes connect.
 */
public final class Traffic {
  /** The labels of a byte counter. */
  public record Labels(Stream direction, String proxy, String listener, String upstream) {}

  /** The byte counters for one set of labels. */
  public static final class Totals {
    long received;
    long sent;

    private Totals() {}

    /** Returns the number of bytes read from the sender. */
    public long received() {
      return received;
    }

    /** Returns the number of bytes written to the receiver. */
    public long sent() {
      return sent;
    }
  }

  private final Map<Labels, Totals> totals = new LinkedHashMap<>();
  private final boolean kept;
  private final Set<InetAddress> probeSources;
  private Set<Integer> probes = Set.of();

  /**
   * Creates empty counters.
   *
   * @param kept whether counters are retained; if false, they use no memory and none are reported
   */
  public Traffic(boolean kept) {
    this(kept, Set.of());
  }

  /**
   * Creates empty counters.
   *
   * @param kept whether counters are retained; if false, they use no memory and none are reported
   * @param probeSources the addresses from which only probes connect
   */
  public Traffic(boolean kept, Set<InetAddress> probeSources) {
    this.kept = kept;
    this.probeSources = Set.copyOf(probeSources);
  }

  Totals of(Labels labels) {
    return kept ? totals.computeIfAbsent(labels, any -> new Totals()) : new Totals();
  }

  /** Sets the source ports that identify probes, replacing the previous ones. */
  void probesComeFrom(Set<Integer> ports) {
    probes = Set.copyOf(ports);
  }

  boolean isProbe(InetAddress source, int port) {
    return probeSources.contains(source) || probes.contains(port);
  }

  /**
   * Calls {@code reader} with the labels and totals of each byte counter, in the order in which the
   * counters were created.
   */
  public void forEach(BiConsumer<Labels, Totals> reader) {
    totals.forEach(reader);
  }
}
