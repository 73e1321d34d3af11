package dev.ordeal.nemesis.internal.triggers;

import dev.ordeal.agent.Call;
import dev.ordeal.agent.PointName;
import dev.ordeal.agent.Protocol;
import dev.ordeal.agent.Protocol.Ending;
import dev.ordeal.agent.Protocol.Failure;
import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.checkers.internal.events.IoMeasure;
import dev.ordeal.checkers.internal.events.RunEvent.FoundPoint;
import dev.ordeal.checkers.internal.events.RunEvent.ListPoints;
import dev.ordeal.checkers.internal.events.RunEvent.PointListing;
import dev.ordeal.harness.Nemesis;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Processes;
import dev.ordeal.harness.cluster.internal.capabilities.JvmPoints;
import dev.ordeal.harness.cluster.internal.capabilities.JvmPoints.Hit;
import dev.ordeal.harness.cluster.internal.capabilities.JvmPoints.Point;
import dev.ordeal.history.Op;
import dev.ordeal.nemesis.internal.injection.Holds;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state of a sweep. As a condition, it waits for any point that has not met all its faults, and
 * names the next of these. All such points are armed together, so that a rare one costs no time. As
 * a nemesis, it records the points that have been discovered.
 */
public final class PointSweeper implements Condition, Nemesis {
  /** How long no armed point must have been reached before those of the next rank are armed. */
  private static final Executor LATER =
      CompletableFuture.delayedExecutor(2, TimeUnit.SECONDS, Runnable::run);

  /** The period of the audits during a watch. An audit waits for the agents. */
  private static final Executor NEXT_AUDIT = CompletableFuture.delayedExecutor(2, TimeUnit.SECONDS);

  /** Returns the faults for a point, in the order in which they are injected. */
  public interface Faults {
    List<Due> at(String point, Failure failure, boolean isAtStart);
  }

  /** A kind of fault that a point needs. */
  public record Due(String kind, Timing timing) {}

  /** When a fault is injected. */
  public enum Timing {
    /** As soon as a thread is at the point, and before any crash. */
    FIRST,
    /** As soon as a thread is at the point. */
    IMMEDIATE,
    /** When the clients have paused, and the other threads have had time to finish their work. */
    ISOLATED,
    /** Immediately too, but only after the faults at other points. */
    LAST
  }

  private final Function<Cluster, List<Node>> targets;
  private final List<String> packages;
  private final List<String> methods;
  private final Faults faults;
  private final Holds holds;
  private final Map<String, SweptPoint> points = new LinkedHashMap<>();
  private final Map<String, CallPaths> sites = new HashMap<>();
  private final Map<PointName, Set<String>> libraryLines = new HashMap<>();
  private final Set<SweptPoint> unrecorded = new LinkedHashSet<>();
  private final SweepOrder order = new SweepOrder();
  private final List<Integer> discovered = new ArrayList<>();
  private List<Node> nodes = List.of();
  private JvmPoints.@Nullable Armed armed;
  private Runnable rearm = () -> {};
  private volatile List<IoMeasure> recordedIo = List.of();

  /** Whether the remaining watches are too short to arm the ranks one after another. */
  private volatile boolean isAtStarts;

  /** Creates the state of a sweep of the given nodes, of which some may not be JVMs. */
  public PointSweeper(
      Function<Cluster, List<Node>> targets,
      List<String> packages,
      List<String> methods,
      Faults faults,
      Holds holds) {
    this.targets = targets;
    this.packages = packages;
    this.methods = methods;
    this.faults = faults;
    this.holds = holds;
  }

  @Override
  public void requireSupport(Cluster cluster) {
    PointCondition.jvms(cluster, targets.apply(cluster), "sweep the points of JVMs");
  }

  @Override
  public Set<String> fs() {
    return Set.of(EventCodec.function(ListPoints.class));
  }

  /**
   * Starts the discovery at the first call, and returns what it has found since the last. It also
   * starts the nodes that have exited, because they would reach no more points.
   */
  @Override
  public @Nullable Object invoke(Op op, Cluster cluster) {
    var agents = cluster.capability(JvmPoints.class).orElseThrow();
    var processes = cluster.capability(Processes.class).orElseThrow();
    var swept = discovering(agents, cluster);
    var down =
        swept.stream().filter(node -> !processes.alive(node) && !holds.isHeld(node)).toList();
    var request = EventCodec.decode(op, ListPoints.class).orElseThrow();
    isAtStarts = request.isAtStarts();
    var io = agents.audit(swept, packages).stream().map(this::withinActions).toList();
    List<String> broken = request.isLast() ? broken(agents, targets.apply(cluster)) : List.of();
    if (!request.isLast()) {
      processes.startTogether(down);
    }
    var changedIo = Optional.of(io).filter(any -> !io.equals(recordedIo));
    recordedIo = io;
    var names = down.stream().map(Node::name).toList();
    return new PointListing(request, names, broken, changedIo, found()).value();
  }

  /** Excludes I/O at which the sweep's actions would inject nothing. */
  private IoMeasure withinActions(IoMeasure measure) {
    boolean hasFaults =
        switch (measure.kind()) {
          case LINK -> hasFaults(Call.SOCKET_WRITE, Failure.NETWORK);
          case FILE -> hasFaults(Call.FILE_WRITE, Failure.DISK);
          case PROCESS, PACKAGE -> true;
        };
    return hasFaults
        ? measure
        : new IoMeasure(measure.kind(), measure.subject(), IoMeasure.Result.EXCLUDED);
  }

  private boolean hasFaults(Call call, Failure failure) {
    return !faults.at(new PointName(false, call.words(), "").text(), failure, false).isEmpty();
  }

  private synchronized List<Node> discovering(JvmPoints agents, Cluster cluster) {
    if (nodes.isEmpty()) {
      nodes = PointCondition.jvms(cluster, targets.apply(cluster), "sweep");
      // A method that is never reached, perhaps because it is misspelled, must be listed too.
      for (String method : methods) {
        add(
            new Point(
                new PointName(false, method, "").text(),
                nodes.get(0),
                Failure.NONE,
                false,
                "",
                false,
                List.of(),
                List.of(),
                List.of()));
      }
      agents.discover(nodes, packages, methods, this::add);
    }
    return nodes;
  }

  private synchronized List<FoundPoint> found() {
    var rows =
        unrecorded.stream()
            .map(state -> state.point)
            .map(at -> new FoundPoint(at.name(), at.node().name(), at.isAtStart(), at.stack()))
            .toList();
    unrecorded.clear();
    return rows;
  }

  private synchronized List<String> broken(JvmPoints agents, List<Node> wanted) {
    var without =
        wanted.stream()
            .filter(agents::hasRejectedAgent)
            .flatMap(node -> agents.obstacle(node).stream());
    var hooks =
        nodes.stream()
            .flatMap(node ->
                agents
                    .brokenHooks(node)
                    .orElse(List.of("the self-test of " + node.name() + " did not end"))
                    .stream());
    return Stream.concat(without, hooks).distinct().toList();
  }

  private synchronized void add(Point point) {
    var paths = sites.computeIfAbsent(point.name(), any -> firstPath(point));
    PointName name = paths.pointOf(point.callers(), point.libraryLines());
    SweptPoint known = points.get(name.text());
    Point before = known == null ? point : known.point;
    // A point may turn out to be reached by a running node too, or to have a remote database.
    var merged =
        new Point(
            name.text(),
            before.node(),
            point.failure() == Failure.NONE ? before.failure() : point.failure(),
            point.isAtStart() && before.isAtStart(),
            before.file(),
            before.isOverwrite(),
            before.callers(),
            before.libraryLines(),
            before.stack().isEmpty() ? point.stack() : before.stack());
    if ((known != null && merged.equals(before))
        || faults.at(merged.name(), merged.failure(), merged.isAtStart()).isEmpty()) {
      return;
    }
    SweptPoint state =
        points.computeIfAbsent(
            name.text(), any -> new SweptPoint(name, paths, merged, faults, order));
    state.point = merged;
    unrecorded.add(state);
    if (!merged.isAtStart()) {
      state.rank().ifPresent(discovered::add);
    }
    if (known == null && !name.caller().isEmpty()) {
      // The calls of the new path must no longer count for the earlier ones.
      rearm.run();
    } else {
      arm(state);
    }
  }

  private CallPaths firstPath(Point point) {
    var site = PointName.parse(point.name());
    var anySite = new PointName(site.isAfter(), site.call(), "");
    var seen = libraryLines.computeIfAbsent(anySite, any -> new HashSet<>());
    return new CallPaths(site, point.callers(), point.libraryLines(), seen);
  }

  private void arm(SweptPoint state) {
    if (armed != null && state.rank().filter(order::arms).isPresent()) {
      armed.addExact(state.name.text(), state.paths.linesAfter(state.name));
    }
  }

  /** Returns the ranks of the next faults at the points of running nodes. */
  private IntStream ranks() {
    return points.values().stream()
        .filter(state -> !state.point.isAtStart() && !isAtStarts)
        .flatMap(state -> state.rank().stream())
        .mapToInt(Integer::intValue);
  }

  @Override
  public synchronized void watch(Cluster cluster, Watch watch) {
    discovered.forEach(order::returnTo);
    discovered.clear();
    points.values().forEach(state -> state.skipped = 0);
    order.skipTo(ranks().min().orElse(SweepOrder.LAST));
    rearm = () -> armAll(cluster, watch);
    rearm.run();
    LATER.execute(() -> advance(watch));
    auditLater(cluster.capability(JvmPoints.class).orElseThrow(), nodes, watch);
  }

  /** Audits a long wait, because the crash that ends it loses what the agent knows about files. */
  private void auditLater(JvmPoints agents, List<Node> swept, Watch watch) {
    NEXT_AUDIT.execute(() -> {
      try {
        if (!watch.isClosed()) {
          agents.audit(swept, packages);
          auditLater(agents, swept, watch);
        }
      } catch (IllegalStateException noProxies) {
        // The cluster has closed, or else the next listing of points fails too.
      }
    });
  }

  private void armAll(Cluster cluster, Watch watch) {
    if (watch.isClosed()) {
      return;
    } else if (armed != null) {
      armed.close();
    }
    var all =
        cluster.capability(JvmPoints.class).orElseThrow().arm(nodes, hit -> reached(hit, watch));
    armed = all;
    points.values().forEach(this::arm);
    watch.closes(all::close);
  }

  private synchronized void advance(Watch watch) {
    if (!watch.isClosed() && order.advance(ranks())) {
      rearm.run();
      LATER.execute(() -> advance(watch));
    }
  }

  private synchronized void reached(Hit hit, Watch watch) {
    SweptPoint state = points.get(hit.point());
    var due = state == null ? Optional.<Due>empty() : state.next(hit.failure());
    if (state == null || due.isEmpty() || watch.isClosed()) {
      // Another hit was first, or this call cannot throw, although an earlier one here could.
      hit.end(Ending.CONTINUE);
      rearm.run();
      return;
    }
    if (state.skips(due.get())) {
      rearm.run();
      hit.end(Ending.CONTINUE);
      return;
    }
    if (hold(hit, due.get(), watch)) {
      state.injected.add(due.get().kind);
    }
  }

  /** Keeps a thread at its point for a fault, and returns whether the watch was still open. */
  boolean hold(Hit hit, Due due, Watch watch) {
    holds.calls().add(hit);
    boolean isIsolated = due.timing == Timing.ISOLATED;
    if (isIsolated) {
      hit.end(Ending.KEEP_WAITING);
    }
    boolean isOpen = watch.saw(hit.node(), hit.point(), Optional.of(due.kind), isIsolated);
    if (!isOpen) {
      holds.calls().releaseAll();
    }
    return isOpen;
  }

  synchronized List<Node> nodes() {
    return nodes;
  }

  /**
   * Returns the faults of all points, in the order of a sweep. Of the crashes before a call, only
   * the first on each file is kept, which shows a write that was acknowledged early.
   */
  synchronized List<PointFault> plannedFaults() {
    var groups = new HashSet<List<String>>();
    return points.values().stream()
        .filter(state -> !state.point.file().equals(Protocol.TEMPORARY))
        .flatMap(state ->
            state.plannedFaults().stream()
                .filter(one ->
                    state.name.isAfter()
                        || one.due().timing == Timing.FIRST
                        || (!state.point.isAtStart()
                            && groups.add(
                                List.of(
                                    SweepOrder.anyNumber(state.point.file()), one.due().kind)))))
        .sorted(
            Comparator.comparing((PointFault one) -> one.point().isAtStart())
                .thenComparingInt(PointFault::rank))
        .toList();
  }

  @Override
  public void heal(Cluster cluster) {}
}
