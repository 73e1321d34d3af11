package dev.ordeal.nemesis;

import dev.ordeal.harness.cluster.Network.Cut;
import dev.ordeal.harness.cluster.Network.Disturbance.Narrowed;
import dev.ordeal.nemesis.internal.faults.ClockFaults;
import dev.ordeal.nemesis.internal.faults.DiskFaults;
import dev.ordeal.nemesis.internal.faults.FaultKinds;
import dev.ordeal.nemesis.internal.faults.JvmFaults;
import dev.ordeal.nemesis.internal.faults.LinkFaults;
import dev.ordeal.nemesis.internal.faults.LostDisks;
import dev.ordeal.nemesis.internal.faults.MembershipFaults;
import dev.ordeal.nemesis.internal.faults.PowerFaults;
import dev.ordeal.nemesis.internal.faults.ProcessFaults;
import dev.ordeal.nemesis.internal.faults.RestartFaults;
import dev.ordeal.nemesis.internal.faults.StarvationFaults;
import dev.ordeal.nemesis.internal.injection.FaultKind;
import dev.ordeal.nemesis.internal.injection.Parameters;
import dev.ordeal.nemesis.internal.text.SignedTime;
import dev.ordeal.nemesis.internal.text.TimeText;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * One kind of fault, as data: the function that injects it, the function that heals it, and what it
 * aims at. It does nothing by itself; a {@link Plan} says when.
 *
 * @param inject the nemesis function that injects it: {@code partition}, {@code kill}, {@code
 *     pause}
 * @param heal the nemesis function that takes it back
 * @param aim whom or what it hits, as the value of the nemesis op
 */
public record Fault(String inject, String heal, Map<String, String> aim) implements Choice {

  /**
   * Copies the aim, in its order. For a built-in kind, normalizes the values and adds defaults.
   *
   * @throws IllegalArgumentException if a value of a built-in kind is invalid or missing
   */
  public Fault {
    var kind = FaultKinds.find(inject).orElse(null);
    if (kind != null && kind.heal().equals(heal)) {
      aim = kind.normalize(aim);
    }
    aim = java.util.Collections.unmodifiableMap(new LinkedHashMap<>(aim));
  }

  /** A fault of this kind, with its values in the order of the kind's keys. */
  private static Fault of(FaultKind kind, String... values) {
    return new Fault(kind.name(), kind.heal(), kind.byKey(values));
  }

  /** Nodes stop hearing each other: bytes vanish, connections stay. */
  public static Fault partition(Shape shape) {
    return partition(shape, Cut.BLACKHOLE);
  }

  /** Nodes stop hearing each other, in this style. */
  public static Fault partition(Shape shape, Cut cut) {
    return of(LinkFaults.PARTITION, shape.word(), cut.name().toLowerCase(Locale.ROOT));
  }

  /** What travels these links is late by latency. */
  public static Fault slow(Shape shape, Duration latency) {
    return slow(shape, latency, Duration.ZERO);
  }

  /** What travels these links is late by latency, plus or minus jitter. */
  public static Fault slow(Shape shape, Duration latency, Duration jitter) {
    return jitter.isZero()
        ? of(LinkFaults.SLOW, shape.word(), TimeText.of(latency))
        : of(LinkFaults.SLOW, shape.word(), TimeText.of(latency), TimeText.of(jitter));
  }

  /**
   * Returns a fault that limits the bandwidth of links.
   *
   * @deprecated Use {@link #limitBandwidth}.
   */
  @Deprecated
  public static Fault narrow(Shape shape, long bytesPerSecond) {
    return limitBandwidth(shape, bytesPerSecond);
  }

  /**
   * Returns a fault that limits the bandwidth of the links that {@code shape} selects. In plan text
   * and in verdicts it is called {@code narrow}.
   *
   * @throws IllegalArgumentException if {@code bytesPerSecond} is not positive
   */
  public static Fault limitBandwidth(Shape shape, long bytesPerSecond) {
    var width = new Narrowed(bytesPerSecond).bytesPerSecond() + " bytes/s";
    return of(LinkFaults.NARROW, shape.word(), width);
  }

  /** The connections on these links are reset, and new ones too, until it is healed. */
  public static Fault reset(Shape shape) {
    return of(LinkFaults.RESET, shape.word());
  }

  /**
   * This fault of links, though the system may not use them: it counts as soon as a probe sees it.
   * Without this it bites only if the system itself said something over one of them, shortly before
   * or meanwhile.
   *
   * @throws IllegalStateException for a fault that is not one of links
   */
  public Fault withoutTraffic() {
    if (!aim.containsKey(Parameters.SHAPE)) {
      throw new IllegalStateException(inject + " needs no traffic: only faults of links do");
    }
    var more = new LinkedHashMap<>(aim);
    more.put(LinkFaults.TRAFFIC, LinkFaults.NONE);
    return new Fault(inject, heal, more);
  }

  /** Nodes are killed at once, and started again on their durable data when healed. */
  public static Fault kill(Targets targets) {
    return of(ProcessFaults.KILL, targets.word());
  }

  /** Nodes are asked to end, as by SIGTERM, and started again when healed. */
  public static Fault stop(Targets targets) {
    return of(ProcessFaults.STOP, targets.word());
  }

  /** Nodes are killed and started again at once: all of it is the fault. */
  public static Fault bounce(Targets targets) {
    return of(RestartFaults.BOUNCE, targets.word());
  }

  /** Nodes are killed, started, and killed again as soon as they are up, until healed. */
  public static Fault crashLoop(Targets targets) {
    return of(RestartFaults.CRASH_LOOP, targets.word());
  }

  /**
   * Nodes are ended in order and started again, one after the other, each when the one before it
   * answers. Healing ends it where it stands.
   */
  public static Fault rollingRestart(Targets targets) {
    return of(RestartFaults.ROLLING_RESTART, targets.word());
  }

  /** Every node loses power, as {@link #powerLoss(Targets)}. */
  public static Fault powerLoss() {
    return powerLoss(Targets.all());
  }

  /**
   * Nodes are killed together, and lose what they had not synced where the backend's disks can lose
   * it; they are started again when healed.
   */
  public static Fault powerLoss(Targets targets) {
    return of(PowerFaults.POWER_LOSS, targets.word());
  }

  /**
   * Nodes lose power in the middle of the disk's work: of what was not synced, each file keeps the
   * first writes, and of the next one a part. They are started again when healed. It bites if a
   * write was torn: a node that has nothing unsynced has nothing to tear.
   */
  public static Fault tornWrite(Targets targets) {
    return of(PowerFaults.TORN_WRITE, targets.word());
  }

  /**
   * Nodes are killed together, and their disks are lost for good: when healed, they start with
   * empty ones. It bites if there was data to lose.
   */
  public static Fault loseDisk(Targets targets) {
    return of(LostDisks.LOSE_DISK, targets.word());
  }

  /**
   * So many bytes that the disks of nodes hold durably are flipped, until healed. It bites if a
   * node reads one: most do so only when they start, so kill them meanwhile. One that refuses to
   * start on them is started when they are mended.
   */
  public static Fault flipBytes(Targets targets, int count) {
    if (count < 1) {
      throw new IllegalArgumentException("at least one byte is flipped, not " + count);
    }
    return of(DiskFaults.FLIP_BYTES, targets.word(), "" + count);
  }

  /**
   * The disks of nodes have no room, until healed: who writes more is refused. A node that ends of
   * it is started again then. It bites if a write was refused.
   */
  public static Fault fullDisk(Targets targets) {
    return of(DiskFaults.FULL_DISK, targets.word());
  }

  /** Each sync of nodes takes so much longer, until healed. It bites if there was one. */
  public static Fault slowSync(Targets targets, Duration time) {
    if (time.isNegative() || time.isZero()) {
      throw new IllegalArgumentException("a slow sync takes some time, not " + time);
    }
    return of(DiskFaults.SLOW_SYNC, targets.word(), TimeText.of(time));
  }

  /**
   * Each sync of nodes fails and drops what it should have written, until healed. A node that ends
   * of it is started again then. It bites if a sync failed.
   */
  public static Fault failSync(Targets targets) {
    return of(DiskFaults.FAIL_SYNC, targets.word());
  }

  /** Nodes stop, with their connections open, and go on when healed. */
  public static Fault pause(Targets targets) {
    return of(ProcessFaults.PAUSE, targets.word());
  }

  /**
   * Nodes get no more than this share of a processor's time, until healed.
   *
   * @param share more than 0, less than 1: 0.05 makes a node about twenty times slower
   */
  public static Fault starveCpu(Targets targets, double share) {
    if (!(share > 0 && share < 1)) {
      throw new IllegalArgumentException("a share lies between 0 and 1, not at " + share);
    }
    return of(StarvationFaults.STARVE_CPU, targets.word(), Double.toString(share));
  }

  /**
   * Nodes get no more than so much memory beyond what they have, until healed.
   *
   * @param mebibytes how much more
   */
  public static Fault starveMemory(Targets targets, int mebibytes) {
    return of(StarvationFaults.STARVE_MEMORY, targets.word(), notNegative(mebibytes) + "MiB");
  }

  /**
   * Nodes can open no more than so many files and connections beyond those that they have, until
   * healed.
   *
   * @param more how many more; with none, a node can accept no connection
   */
  public static Fault starveFiles(Targets targets, int more) {
    return of(StarvationFaults.STARVE_FILES, targets.word(), "" + notNegative(more));
  }

  /**
   * All threads of the JVMs of nodes stand for a time, as in a long collection of garbage, or until
   * healed, if that comes first. The processes are there, and their connections stay.
   *
   * @param time to the millisecond
   */
  public static Fault stall(Targets targets, Duration time) {
    return of(JvmFaults.STALL, targets.word(), time.toMillis() + " ms");
  }

  /** The heaps of the JVMs of nodes are full, until healed: who asks for memory gets none. */
  public static Fault exhaustHeap(Targets targets) {
    return of(JvmFaults.EXHAUST_HEAP, targets.word());
  }

  /**
   * The wall clocks of nodes are set forward, or back, and are true again when healed; their
   * monotonic clocks stay true.
   *
   * @param offset not zero; negative sets them back
   */
  public static Fault bumpClock(Targets targets, Duration offset) {
    return of(ClockFaults.BUMP_CLOCK, targets.word(), SignedTime.of(notZero(offset)));
  }

  /**
   * The wall clocks of nodes are set by this offset and back again, in turn, until healed.
   *
   * @param interval from each jump to the next
   */
  public static Fault strobeClock(Targets targets, Duration offset, Duration interval) {
    if (interval.isNegative() || notZero(interval).toMillis() < 1) {
      throw new IllegalArgumentException("a clock is not set more often than each millisecond");
    }
    return of(
        ClockFaults.STROBE_CLOCK,
        targets.word(),
        SignedTime.of(notZero(offset)),
        TimeText.of(interval));
  }

  /**
   * The wall clocks of nodes run too fast or too slow, and are true again when healed.
   *
   * @param rate their seconds for one of ours, more than 0 and not 1: 1.5 gains half a second in
   *     each
   */
  public static Fault skewClock(Targets targets, double rate) {
    if (!(rate >= 0.01 && rate <= 100) || rate == 1) {
      throw new IllegalArgumentException("a wrong rate is one from 0.01 to 100, not " + rate);
    }
    return of(ClockFaults.SKEW_CLOCK, targets.word(), Double.toString(rate));
  }

  private static Duration notZero(Duration time) {
    if (time.isZero()) {
      throw new IllegalArgumentException("a clock that is set by nothing is not wrong");
    }
    return time;
  }

  private static int notNegative(int left) {
    if (left < 0) {
      throw new IllegalArgumentException("a node cannot be left with less than it has: " + left);
    }
    return left;
  }

  /**
   * Nodes leave the system, with their processes running, and join again when healed; see {@link
   * dev.ordeal.harness.cluster.Membership}.
   */
  public static Fault leave(Targets targets) {
    return of(MembershipFaults.LEAVE, targets.word());
  }

  /** Nodes that are no members join the system, and leave it when healed. */
  public static Fault join(Targets targets) {
    return of(MembershipFaults.JOIN, targets.word());
  }

  /**
   * Nodes leave for good: they are killed and their data is erased. When healed, new ones start in
   * their places and join.
   */
  public static Fault replace(Targets targets) {
    return of(MembershipFaults.REPLACE, targets.word());
  }

  /** This fault once in every period, lasting half of it. */
  public Cycle every(Duration period) {
    return Plan.of(this).every(period);
  }

  /** This fault at random times, after gaps of this length on average, for about a second. */
  public Cycle poisson(Duration meanGap) {
    return Plan.of(this).poisson(meanGap);
  }

  /** This fault one time. */
  public Cycle once(Duration lasting) {
    return Plan.of(this).once(lasting);
  }

  /** In words: {@code pause minority}, {@code partition halves blackhole}. */
  @Override
  public String words() {
    return FaultText.words(this);
  }

  @Override
  public List<Fault> faults() {
    return List.of(this);
  }

  @Override
  public Fault pick(long turn, RandomGenerator random, List<String> nodes) {
    return this;
  }

  /** Whether it can be had of one node after the other. */
  boolean isOfNodes() {
    String targets = aim.get(Parameters.TARGETS);
    return targets != null ? !targets.equals("leader") : isIsolation();
  }

  private boolean isIsolation() {
    return Shape.ISOLATE_ONE.word().equals(aim.get(Parameters.SHAPE));
  }

  /** Whether no draw decides whom it is aimed at. */
  boolean goesThroughAll() {
    String targets = aim.get(Parameters.TARGETS);
    return targets == null
        ? isIsolation()
        : targets.equals("all") || isOfNodes() && Targets.of(targets) instanceof Targets.Named;
  }

  /** The nodes that it is aimed at one by one, of these, in an order that is not drawn. */
  public List<String> names(List<String> nodes, RandomGenerator random) {
    String targets = aim.get(Parameters.TARGETS);
    return targets == null ? nodes : Targets.of(targets).among(nodes, random);
  }

  /** The same on this node alone. */
  public Fault on(String node) {
    var one = new LinkedHashMap<>(aim);
    if (aim.containsKey(Parameters.TARGETS)) {
      one.put(Parameters.TARGETS, node);
    } else {
      one.put(Parameters.SHAPE, Shape.apart(node).word());
    }
    return new Fault(inject, heal, one);
  }
}
