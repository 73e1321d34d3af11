package dev.ordeal.checkers.linearizable;

import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.Model.Call;
import dev.ordeal.checkers.Model.Step;
import dev.ordeal.checkers.models.CasRegister;
import dev.ordeal.checkers.models.Counter;
import dev.ordeal.checkers.models.FifoQueue;
import dev.ordeal.checkers.models.GrowOnlySet;
import dev.ordeal.checkers.models.Independent;
import dev.ordeal.checkers.models.KeyValueStore;
import dev.ordeal.checkers.models.Mutex;
import dev.ordeal.checkers.models.OwnerAwareMutex;
import dev.ordeal.checkers.models.Register;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The history of a correct system, in which one result is replaced. It may still be linearizable.
 *
 * @param wrong the completion with the replaced result
 */
record CorruptedHistory(Model<?> model, History history, Op wrong) {
  enum Type {
    REGISTER(new Register(), "read", "write"),
    CAS(new CasRegister(), "read", "write", "cas"),
    PUT(new KeyValueStore(), "get", "put"),
    APPEND(new KeyValueStore(), "get", "get", "put", "append"),
    QUEUE(new FifoQueue(), "dequeue", "dequeue", "dequeue", "enqueue", "enqueue"),
    SET(new GrowOnlySet(), "read", "add"),
    COUNTER(new Counter(), "read", "add"),
    MUTEX(new Mutex(), "acquire"),
    OWNED_MUTEX(new OwnerAwareMutex(), "acquire"),
    /** A register whose model has no hints. */
    CUSTOM(Model.<Object>of("cell", null, CorruptedHistory::step), "read", "write");

    private final Model<?> model;

    /** The functions, of which the first returns a result. */
    private final List<String> functions;

    Type(Model<?> model, String... functions) {
      this.model = model;
      this.functions = List.of(functions);
    }

    boolean isLock() {
      return functions.contains("acquire");
    }
  }

  /** A result becomes an earlier one, a later one or an invented one, or an outcome is inverted. */
  enum Corruption {
    STALE,
    FUTURE,
    THIN_AIR,
    FALSE_SUCCESS,
    FALSE_FAILURE;

    static final List<Corruption> OF_RESULTS = List.of(STALE, FUTURE, THIN_AIR);
  }

  /** The size of a history, and its share of indeterminate operations. */
  record Load(int operations, int clients, int keys, double timeouts) {}

  private static final class Span {
    int process;
    long start;
    long effect;
    long end;
    boolean isTimeout;
    boolean isFailed;
    long key;
    String f;
    Object input;
    Object output;
  }

  static CorruptedHistory of(Type type, Corruption corruption, Load load, long seed) {
    var random = new SplittableRandom(seed);
    List<Span> spans = spans(load, random);
    var states = new HashMap<Long, List<Long>>();
    long value = 0;
    for (Span span : spans) {
      span.f = type.functions.get(random.nextInt(type.functions.size()));
      List<Long> state = states.computeIfAbsent(span.key, key -> new ArrayList<>());
      if (type.isLock()) {
        lock(span, state, random);
        continue;
      }
      boolean isLost = span.isTimeout && random.nextBoolean();
      apply(type, span, isLost ? new ArrayList<>(state) : state, ++value, random);
    }
    Span wrong =
        Corruption.OF_RESULTS.contains(corruption)
            ? corrupt(type, corruption, spans, random)
            : invert(corruption == Corruption.FALSE_SUCCESS, spans, random);
    boolean isStore = type.model instanceof KeyValueStore;
    boolean isKeyed = isStore || load.keys > 1;
    var ops = new ArrayList<Op>();
    for (Span span : spans) {
      Op call = Op.invoke(span.f, isKeyed ? Arrays.asList(span.key, span.input) : span.input);
      call = call.withProcess(span.process).withTime(span.start);
      Op ok = call.ok(isKeyed ? Arrays.asList(span.key, span.output) : span.output);
      Op end = span.isTimeout ? call.info("timeout") : span.isFailed ? call.fail("mismatch") : ok;
      ops.addAll(List.of(call, end.withTime(span.end)));
    }
    ops.sort(Comparator.comparingLong(Op::time));
    var builder = History.builder();
    ops.forEach(builder::add);
    History history = builder.build();
    return new CorruptedHistory(
        isKeyed && !isStore ? new Independent<>("store", type.model) : type.model,
        history,
        history.stream()
            .filter(op -> op.process() == wrong.process && op.time() == wrong.end)
            .findFirst()
            .orElseThrow());
  }

  private static Span corrupt(
      Type type, Corruption corruption, List<Span> spans, SplittableRandom random) {
    List<Span> reads =
        spans.stream()
            .filter(span -> span.key == 0 && !span.isTimeout)
            .filter(span -> span.f.equals(type.functions.get(0)))
            .toList();
    int at = random.nextInt(reads.size() / 2, reads.size());
    // Near results make the ambiguous cases, and distant ones the long witnesses.
    int distance = 1 + random.nextInt(random.nextBoolean() ? 8 : reads.size());
    reads.get(at).output =
        switch (corruption) {
          case STALE -> reads.get(Math.max(0, at - distance)).output;
          case FUTURE -> reads.get(Math.min(reads.size() - 1, at + distance)).output;
          default -> result(type, List.of(1_000_000_000L));
        };
    return reads.get(at);
  }

  private static Span invert(boolean isFailed, List<Span> spans, SplittableRandom random) {
    List<Span> conditional =
        spans.stream()
            .filter(span -> !span.isTimeout && span.isFailed == isFailed)
            .filter(span -> List.of("cas", "acquire", "release").contains(span.f))
            .toList();
    Span wrong = conditional.get(random.nextInt(conditional.size()));
    wrong.isFailed = !isFailed;
    return wrong;
  }

  /** An acquire that times out is lost, because its process could never release the lock. */
  private static void lock(Span span, List<Long> holder, SplittableRandom random) {
    boolean holds = holder.remove(Long.valueOf(span.process));
    boolean isRelease = holds || random.nextInt(5) == 0;
    span.f = isRelease ? "release" : "acquire";
    span.isFailed = isRelease ? !holds : !holder.isEmpty();
    if (!isRelease && !span.isFailed && !span.isTimeout) {
      holder.add((long) span.process);
    }
  }

  private static void apply(
      Type type, Span span, List<Long> state, long unique, SplittableRandom random) {
    long value = type == Type.CAS || type == Type.COUNTER ? random.nextLong(1, 6) : unique;
    if (span.f.equals(type.functions.get(0))) {
      span.output = result(type, state);
      if (type == Type.QUEUE && !state.isEmpty()) {
        state.remove(0);
      }
      return;
    }
    span.input = type.model instanceof KeyValueStore ? value + ";" : (Object) value;
    if (span.f.equals("cas")) {
      long expected = random.nextLong(1, 6);
      span.input = List.of(expected, value);
      span.isFailed = !state.contains(expected);
    }
    span.output = span.input;
    if (!span.isFailed) {
      if (List.of("write", "put", "cas").contains(span.f)) {
        state.clear();
      }
      state.add(value);
    }
  }

  private static Object result(Type type, List<Long> state) {
    return switch (type) {
      case PUT, APPEND -> state.stream().map(value -> value + ";").collect(Collectors.joining());
      case SET -> List.copyOf(state);
      case COUNTER -> state.stream().mapToLong(amount -> amount).sum();
      default -> state.isEmpty() ? null : state.get(0);
    };
  }

  private static Step<Object> step(Object held, Call call) {
    if (call.f().equals("write")) {
      return Step.to(call.input());
    }
    return !call.seen() || Objects.equals(held, call.output())
        ? Step.to(held)
        : Step.illegal("the cell holds " + held);
  }

  /** Returns the times and keys of the operations, in the order of their effects. */
  private static List<Span> spans(Load load, SplittableRandom random) {
    long[] free = new long[load.clients];
    int[] processes = IntStream.range(0, load.clients).toArray();
    var spans = new ArrayList<Span>();
    while (spans.size() < load.operations) {
      int client = 0;
      for (int other = 1; other < free.length; other++) {
        client = free[other] < free[client] ? other : client;
      }
      var span = new Span();
      span.process = processes[client];
      span.key = random.nextInt(load.keys);
      span.start = free[client] + random.nextLong(1, 200_000);
      span.effect = span.start + 1 + (long) (random.nextExponential() * 500_000);
      span.end = span.effect + 1 + (long) (random.nextExponential() * 500_000);
      span.isTimeout = random.nextDouble() < load.timeouts;
      free[client] = span.end;
      processes[client] += span.isTimeout ? load.clients : 0;
      spans.add(span);
    }
    spans.sort(Comparator.comparingLong(span -> span.effect));
    return spans;
  }
}
