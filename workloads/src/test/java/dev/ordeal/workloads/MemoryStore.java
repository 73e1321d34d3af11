package dev.ordeal.workloads;

import dev.ordeal.harness.client.Client;
import dev.ordeal.history.Op;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory key-value store that simulates a ring of five nodes. It is correct unless it is
 * created with a {@link Defect}. Its membership changes after every few {@code placement} requests.
 */
final class MemoryStore {

  /** A bug or behavioural variant of the store. */
  enum Defect {
    NONE,
    READS_STALE,
    FORGETS_KEYS,
    UNDOES_UPDATES,
    CAS_WITHOUT_COMPARING,
    MOVES_ALL_KEYS,
    LIES_UNEVENLY,
    COPIES_DIFFER,
    COPIES_DIFFER_FOR_A_WHILE,
    RINGS_DIFFER,
    NEVER_RESPONDS,
    HANGS_ON_READS
  }

  private static final int SOMETIMES = 5;

  /** The number of requests after a write during which a stale read may return the old value. */
  private static final int LAG = 200;

  private static final int REPLICAS = 3;
  private static final int PLACEMENTS = 6;
  private static final int QUESTIONS = 30;

  private final Defect defect;
  private final Map<Object, @Nullable Object> values = new LinkedHashMap<>();
  private final Map<Object, @Nullable Object> before = new HashMap<>();
  private final Map<Object, Long> versions = new HashMap<>();
  private final Map<Object, Integer> changed = new HashMap<>();
  private int turns;
  private int placements;
  private int calls;

  MemoryStore(Defect defect) {
    this.defect = defect;
  }

  /** Returns clients that call this store directly. */
  Client.Connector connector() {
    return node -> op -> serve(node.name(), op);
  }

  private synchronized Op serve(String node, Op op) {
    turns++;
    if (defect == Defect.NEVER_RESPONDS) {
      throw new IllegalStateException("no answer in time");
    }
    return switch (op.f()) {
      case "read" -> read(op);
      case "write" -> write(op);
      case "cas" -> cas(op);
      case "placement" -> op.ok(placement(node, ((Number) field(op, "sample")).intValue()));
      default -> op.ok(holds(node));
    };
  }

  private Op read(Op op) {
    if (defect == Defect.HANGS_ON_READS) {
      return op.fail("reads are not answered");
    }
    Object key = item(op, 0);
    boolean isStale =
        defect == Defect.READS_STALE && isNow() && turns - changed.getOrDefault(key, -LAG) < LAG;
    return op.ok(Arrays.asList(key, (isStale ? before : values).get(key)));
  }

  private Op write(Op op) {
    Object key = item(op, 0);
    boolean forgets = defect == Defect.FORGETS_KEYS && isNow();
    boolean undoes = defect == Defect.UNDOES_UPDATES && isNow() && values.containsKey(key);
    if (forgets) {
      values.remove(key);
    } else if (!undoes) {
      set(key, item(op, 1));
    }
    return op.ok();
  }

  private Op cas(Op op) {
    Object key = item(op, 0);
    var change = (List<?>) Objects.requireNonNull(item(op, 1));
    boolean holds = Objects.equals(values.get(key), change.get(0));
    if (!holds && defect != Defect.CAS_WITHOUT_COMPARING) {
      return op.fail("it holds something else");
    }
    set(key, change.get(1));
    return op.ok();
  }

  private void set(@Nullable Object key, @Nullable Object value) {
    Object known = Objects.requireNonNull(key);
    before.put(known, values.get(known));
    changed.put(known, turns);
    values.put(known, value);
    versions.merge(known, 1L, Long::sum);
  }

  private boolean isNow() {
    return turns % SOMETIMES == 0;
  }

  /** Returns a node's view of the ring. Node n5 is a member in every other version. */
  private Map<String, @Nullable Object> placement(String node, int sample) {
    long version = 1L + placements++ / PLACEMENTS;
    var members = version % 2 == 0 ? List.of("n1", "n2", "n3", "n4") : nodes();
    var owners = new ArrayList<String>();
    for (int key = 0; key < sample; key++) {
      owners.add(owner(key, members));
    }
    var owned = new TreeMap<String, Object>();
    members.forEach(member -> owned.put(member, 1.0 / members.size()));
    if (defect == Defect.LIES_UNEVENLY) {
      members.forEach(member -> owned.put(member, member.equals("n2") ? 0.6 : 0.1));
    }
    var view = new LinkedHashMap<String, @Nullable Object>();
    view.put("node", node);
    view.put("version", version);
    view.put("members", members);
    view.put("virtual-nodes", 64);
    view.put("owned", owned);
    view.put("owners", owners);
    return view;
  }

  private static List<String> nodes() {
    return List.of("n1", "n2", "n3", "n4", "n5");
  }

  private String owner(int key, List<String> members) {
    String first = nodes().get(key % nodes().size());
    boolean isAway = defect == Defect.MOVES_ALL_KEYS || !members.contains(first);
    return isAway ? members.get(key / nodes().size() % members.size()) : first;
  }

  private Map<String, @Nullable Object> holds(String node) {
    calls++;
    boolean isBehind =
        defect == Defect.COPIES_DIFFER
            || defect == Defect.COPIES_DIFFER_FOR_A_WHILE && calls < QUESTIONS;
    var entries = new TreeMap<String, Object>();
    int place = nodes().indexOf(node);
    for (Map.Entry<Object, Long> version : versions.entrySet()) {
      int first = Math.floorMod(version.getKey().hashCode(), nodes().size());
      if (Math.floorMod(place - first, nodes().size()) < REPLICAS) {
        long known = isBehind && place == first ? version.getValue() - 1 : version.getValue();
        entries.put(String.valueOf(version.getKey()), known + ":" + values.get(version.getKey()));
      }
    }
    var holding = new LinkedHashMap<String, @Nullable Object>();
    holding.put("node", node);
    holding.put("version", defect == Defect.RINGS_DIFFER ? place : 1);
    holding.put("entries", entries);
    return holding;
  }

  private static @Nullable Object item(Op op, int at) {
    return ((List<?>) Objects.requireNonNull(op.value())).get(at);
  }

  private static Object field(Op op, String name) {
    return Objects.requireNonNull(((Map<?, ?>) Objects.requireNonNull(op.value())).get(name));
  }
}
