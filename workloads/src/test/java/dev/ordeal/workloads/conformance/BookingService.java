package dev.ordeal.workloads.conformance;

import static dev.ordeal.workloads.Effect.atLeastOnce;
import static dev.ordeal.workloads.Effect.exactlyOnce;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.Client;
import dev.ordeal.history.FailureCause;
import dev.ordeal.workloads.Actions;
import dev.ordeal.workloads.Observer;
import dev.ordeal.workloads.conformance.InMemoryHttp.Reply;
import java.net.ConnectException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The reference service for the flows of {@link Actions}. It generates the id of a booking, which
 * is then paid and shipped, or cancelled. An outbox publishes its events, a consumer maintains a
 * view and charges, and a job runs periodically. It records a violation when it misbehaves.
 */
final class BookingService {
  enum BookingBug {
    FORGETS_KEY("repeated-effect"),
    BOOKS_REJECTED("aborted-effect", "surplus-effect"),
    REUSES_ID("duplicate-id", "lost-effect"),
    PUBLISHES_ROLLED_BACK("partial-effect"),
    BOTH_WIN("conflicting-steps"),
    LOSES_STEP("wrong-state", "lost-effect", "conflicting-steps"),
    CHARGES_REPEAT("repeated-effect"),
    CHARGES_CANCELLED("unrequested-effect", "aborted-effect"),
    SKIPS_OUTBOX_ROW("lost-effect", "partial-effect"),
    REORDERS("reordered-events"),
    FREEZES_VIEW("divergent-views"),
    JOB_OVERLAPS("overlapping-runs"),
    JOB_DIES("stalled-job"),
    STEP_FAILS("no-progress");

    final String[] anomalies;

    BookingBug(String... anomalies) {
      this.anomalies = anomalies;
    }
  }

  private static final Map<String, String> STATES =
      Map.of("pay", "PAID", "ship", "SHIPPED", "cancel", "CANCELLED");
  private static final Duration PERIOD = ofMillis(300);

  private record Event(Object id, String type, long version) {}

  private final Testbed testbed;
  private final boolean hasTextIds;
  private final boolean observersFail;
  private final Map<Object, String> customers = new LinkedHashMap<>(Map.of(1L, "legacy"));
  private final Map<Object, List<String>> states = new LinkedHashMap<>(Map.of(1L, List.of("NEW")));
  private final Map<Object, Event> view = new LinkedHashMap<>(Map.of(1L, new Event(1L, "NEW", 1)));
  private final Map<Long, Object> keys = new HashMap<>();
  private final List<Event> outbox = new ArrayList<>();
  private final List<Event> topic = new ArrayList<>();
  private final List<Object> charges = new ArrayList<>();
  private final List<List<Long>> runs = new ArrayList<>();
  private final Set<Object> rejected = new HashSet<>();
  private final Set<Object> frozen = new HashSet<>();
  private final Set<Object> forgotten = new HashSet<>();
  private Object lastAcknowledged;
  private long sequence = 1;
  private int published;
  private boolean wasKilled;

  private BookingService(Testbed testbed, boolean hasTextIds) {
    this.testbed = testbed;
    this.hasTextIds = hasTextIds;
    this.observersFail = testbed.chance(0.5);
    testbed.onKill(any -> killed());
    testbed.after(1, this::runJob);
  }

  static List<Entry> entries() {
    Entry idempotent =
        Entry.of(
            "Actions.workload flows over HTTP",
            testbed -> new BookingService(testbed, false).overHttp());
    Entry plain =
        Entry.of(
            "Actions.workload flows with clients",
            testbed -> new BookingService(testbed, true).withClients());
    for (BookingBug bug : BookingBug.values()) {
      idempotent = idempotent.bug(bug, bug.anomalies);
      boolean needsRepeats = bug == BookingBug.FORGETS_KEY || bug == BookingBug.CHARGES_REPEAT;
      plain = needsRepeats ? plain : plain.bug(bug, bug.anomalies);
    }
    return Stream.of(idempotent, plain)
        .map(entry ->
            entry
                .allowing(Quirk.LATE_EFFECTS, Quirk.REDELIVERY)
                .bug(NodeBug.REPLICA_HANGS, "no-progress"))
        .toList();
  }

  /** The ids are numbers, and every action is idempotent. */
  private Workload overHttp() {
    var http =
        InMemoryHttp.of(
            testbed,
            (node, request) -> {
              String[] path = request.uri().getPath().split("/");
              return serve(path[1], Long.valueOf(path[2]))
                  .map(id -> new Reply(200, "{\"id\":" + id + "}"))
                  .orElse(new Reply(500, ""));
            });
    Function<String, Actions> action =
        f -> Actions.of(f, http, (to, id) -> to.post("/" + f + "/" + id));
    Actions book = action.apply("book").generatesId("id").matchedBy(customers());
    Workload plain = checked(book, action).idempotent().workload();
    return new Workload(
        plain.name(),
        testbed.inVirtualTime(plain.connector()),
        plain.generator(),
        plain.finalGenerator(),
        plain.checkerName(),
        plain.checker());
  }

  /** The ids are texts, and no action is repeated. */
  private Workload withClients() {
    Client.Connector clients =
        testbed.inVirtualTime(
            Testbed.OUTCOMES.connector(node ->
                op ->
                    testbed
                        .call(node.name(), () -> serve(op.f(), op.value()))
                        .map(op::ok)
                        .orElse(op.info(FailureCause.ERROR, "internal error"))));
    return checked(
            Actions.of("book", clients).generatesId().matchedBy(customers()),
            f -> Actions.of(f, clients))
        .workload();
  }

  private Actions checked(Actions book, Function<String, Actions> step) {
    Observer table = observer("booking", () -> rows(states, past -> past.get(past.size() - 1)));
    Actions pay = step.apply("pay").eventually(exactlyOnce(observer("charges", () -> charges)));
    Actions flow =
        book.eventually(atLeastOnce(events("NEW")))
            .thenOneOf(
                pay.then(step.apply("ship")),
                step.apply("cancel").eventually(atLeastOnce(events("CANCELLED"))))
            .states(table, "NEW", "PAID", "SHIPPED", "CANCELLED")
            .agree(table, observer("view", () -> rows(view, Event::type)))
            .recurring(observer("job", () -> runs), PERIOD)
            .rate(60);
    return hasTextIds
        ? flow.inOrder(log(Event::type), "NEW", "PAID", "SHIPPED", "CANCELLED")
        : flow.inOrder(log(Event::version));
  }

  private Observer customers() {
    return observer("customers", () -> rows(customers, name -> name));
  }

  private Observer log(Function<Event, Object> position) {
    return observer(
        "topic", () -> topic.stream().map(one -> List.of(one.id, position.apply(one))).toList());
  }

  private Observer events(String type) {
    return observer(
        type, () -> topic.stream().filter(one -> one.type.equals(type)).map(Event::id).toList());
  }

  private static <T> List<?> rows(Map<Object, T> table, Function<T, Object> column) {
    return table.entrySet().stream()
        .map(row -> List.of(row.getKey(), column.apply(row.getValue())))
        .toList();
  }

  private Observer observer(String name, Supplier<Collection<?>> state) {
    return Observer.named(
        name,
        node -> {
          if (observersFail && (!isRunning() || testbed.chance(0.05))) {
            throw new ConnectException("Connection refused");
          }
          return state.get();
        });
  }

  /** Returns the booking's id, or empty for an internal error, which may follow the commit. */
  private Optional<Object> serve(String f, Object input) {
    if (f.equals("pay") && wasKilled && hasFailingStep()) {
      return Optional.empty();
    }
    return f.equals("book") ? book((Long) input) : step(STATES.get(f), input);
  }

  private Optional<Object> book(long key) {
    if (rejected.contains(key)) {
      throw new Rejected("sold out");
    } else if (keys.containsKey(key) && !misbehaves(BookingBug.FORGETS_KEY, 0.3)) {
      return Optional.of(keys.get(key));
    } else if (lastAcknowledged != null
        && testbed.isResponding()
        && misbehaves(BookingBug.REUSES_ID, 0.1)) {
      keys.put(key, lastAcknowledged);
      return Optional.of(lastAcknowledged);
    }
    sequence++;
    Object id = hasTextIds ? "b-" + sequence : (Object) sequence;
    if (misbehaves(BookingBug.PUBLISHES_ROLLED_BACK, 0.1)) {
      topic.add(new Event(id, "NEW", 1));
      return Optional.empty();
    } else if (testbed.chance(0.03)) {
      return Optional.empty();
    }
    keys.put(key, id);
    customers.put(id, "customer-" + key);
    commit(id, "NEW");
    if (testbed.isRespondingInTime() && misbehaves(BookingBug.BOOKS_REJECTED, 0.4)) {
      rejected.add(key);
      throw new Rejected("sold out");
    } else if (testbed.chance(0.05)) {
      return Optional.empty();
    }
    lastAcknowledged = testbed.isResponding() ? id : lastAcknowledged;
    return Optional.of(id);
  }

  private Optional<Object> step(String state, Object id) {
    List<String> past = states.get(id);
    if (past.contains(state) || forgotten.contains(List.of(id, state))) {
      if (state.equals("PAID") && misbehaves(BookingBug.CHARGES_REPEAT, 0.5)) {
        charges.add(id);
      }
      return Optional.of(id);
    }
    boolean isAllowed = past.get(past.size() - 1).equals(state.equals("SHIPPED") ? "PAID" : "NEW");
    if (!isAllowed
        && (state.equals("SHIPPED")
            || !testbed.isResponding()
            || !misbehaves(BookingBug.BOTH_WIN, 0.5))) {
      throw new Rejected("the booking is " + past);
    } else if (testbed.isResponding() && misbehaves(BookingBug.LOSES_STEP, 0.1)) {
      forgotten.add(List.of(id, state));
      return Optional.of(id);
    }
    if (misbehaves(BookingBug.FREEZES_VIEW, 0.1)) {
      frozen.add(id);
    }
    commit(id, state);
    if (state.equals("PAID")
        || (state.equals("CANCELLED") && misbehaves(BookingBug.CHARGES_CANCELLED, 0.2))) {
      later(() -> charges.add(id));
    }
    return isAllowed && testbed.chance(0.05) ? Optional.empty() : Optional.of(id);
  }

  private void commit(Object id, String state) {
    List<String> past = states.computeIfAbsent(id, any -> new ArrayList<>());
    past.add(state);
    var event = new Event(id, state, past.size());
    later(() -> project(event));
    if (state.equals("NEW") && misbehaves(BookingBug.SKIPS_OUTBOX_ROW, 0.1)) {
      return;
    }
    boolean isPending = topic.stream().noneMatch(one -> one.id.equals(id));
    if (!state.equals("NEW") && isPending && misbehaves(BookingBug.REORDERS, 0.3)) {
      topic.add(event);
    }
    outbox.add(event);
    int end = outbox.size();
    later(() -> publish(end));
  }

  private void project(Event event) {
    if (!frozen.contains(event.id)) {
      view.merge(event.id, event, (old, next) -> next.version > old.version ? next : old);
    }
  }

  /** A redelivery replays the last few rows. */
  private void publish(int end) {
    if (end > published) {
      int from =
          testbed.has(Quirk.REDELIVERY) && testbed.chance(0.3)
              ? Math.max(0, published - 5)
              : published;
      topic.addAll(outbox.subList(from, end));
      published = end;
    }
  }

  /** A run that a crash interrupts never gets an end. */
  private void runJob() {
    if (wasKilled && hasDyingJob()) {
      return;
    }
    if (isRunning()) {
      List<Long> run = Arrays.asList(testbed.now(), null);
      runs.add(run);
      boolean isLong =
          testbed.has(BookingBug.JOB_OVERLAPS)
              && !testbed.isHealed()
              && !keys.isEmpty()
              && testbed.chance(0.7);
      testbed.after(isLong ? PERIOD.toNanos() : 1 + testbed.upTo(ofMillis(50)), () -> finish(run));
    }
    testbed.after(PERIOD.minusMillis(50).toNanos(), this::runJob);
  }

  private void finish(List<Long> run) {
    if (isRunning()) {
      run.set(1, testbed.now());
      if (runs.get(runs.size() - 1).get(0) > run.get(0)) {
        testbed.violated();
      }
    }
  }

  /** An observer that fails during a slow recovery may have too little time to prove the stall. */
  private boolean hasDyingJob() {
    return testbed.has(BookingBug.JOB_DIES) && !(observersFail && testbed.has(Quirk.SLOW_RECOVERY));
  }

  private void killed() {
    wasKilled = true;
    if (hasDyingJob() || hasFailingStep()) {
      testbed.violated();
    }
  }

  /** After a slow recovery, too little time may be left to prove that the step is stuck. */
  private boolean hasFailingStep() {
    return testbed.has(BookingBug.STEP_FAILS) && !testbed.has(Quirk.SLOW_RECOVERY);
  }

  private boolean misbehaves(BookingBug bug, double probability) {
    boolean does = testbed.has(bug) && !testbed.isHealed() && testbed.chance(probability);
    if (does) {
      testbed.violated();
    }
    return does;
  }

  private boolean isRunning() {
    return testbed.nodes().stream().anyMatch(testbed::isUp);
  }

  /** Runs background work after a delay, once any node is running. */
  private void later(Runnable work) {
    testbed.after(
        1 + testbed.upTo(testbed.has(Quirk.LATE_EFFECTS) ? ofSeconds(2) : ofMillis(200)),
        () -> {
          if (isRunning()) {
            work.run();
          } else {
            later(work);
          }
        });
  }
}
