package dev.ordeal.workloads.internal.actions;

import dev.ordeal.checkers.actions.internal.ObservedIds;
import dev.ordeal.checkers.actions.internal.Rule;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.internal.json.PlainJson;
import dev.ordeal.results.internal.secrets.Secrets;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Compares the rows of an observer with what their actions sent, and returns the rows of {@link
 * Rule#CONTENT}.
 */
public record Contents(
    String flow, ActionConnector.Source rows, LongFunction<?> sent, boolean isCounted)
    implements ActionConnector.Source {
  /** The values that Go and Protocol Buffers leave out of JSON. */
  private static final Set<String> OMITTED = Set.of("", "0", "0.0", "false", "[]", "{}");

  /** The ids from before the first action. */
  private record Seed(Set<Object> ids) {}

  @Override
  public Collection<?> read(Node node) throws Exception {
    var context = ObserverContext.current();
    var all = ObserverResults.contents(rows.read(node));
    Seed seed =
        context.remembered(
            flow,
            Seed.class,
            () ->
                new Seed(
                    all.stream()
                        .map(row -> ObservedIds.normalized(row.get(0)))
                        .collect(Collectors.toSet())));
    var results = new ArrayList<Object>();
    for (List<?> row : all) {
      Object key = ObservedIds.normalized(row.get(0));
      Object stored = row.size() == 2 ? row.get(1) : row.subList(1, row.size());
      Long owner = context.issued().owner(flow, row).orElse(null);
      if (owner != null) {
        Object wanted = sent.apply(owner);
        results.add(
            matches(wanted, stored)
                ? owner
                : Arrays.asList(
                    owner, differing(stored, wanted, stored), differing(wanted, wanted, stored)));
      } else if (isCounted && !seed.ids.contains(key)) {
        var possible =
            context.issued().possibleOwners(flow, key).stream().map(sent::apply).toList();
        if (!possible.isEmpty() && possible.stream().noneMatch(wanted -> matches(wanted, stored))) {
          results.add(Arrays.asList(key, differing(stored, possible.get(0), stored), null));
        }
      }
    }
    return results;
  }

  private static @Nullable Object shown(@Nullable Object value) {
    Object plain = ObserverResults.plainItem(value);
    String json = PlainJson.write(plain);
    return Secrets.redact(json).equals(json) ? plain : Secrets.redact(json);
  }

  /**
   * Returns the fields of one side that do not match. Those that the server added may change with
   * every read.
   */
  private static @Nullable Object differing(
      @Nullable Object side, @Nullable Object wanted, @Nullable Object stored) {
    if (wanted instanceof Map<?, ?> fields
        && JsonFields.parsed(stored) instanceof Map<?, ?> all
        && JsonFields.parsed(side) instanceof Map<?, ?> own) {
      var some = new TreeMap<String, @Nullable Object>();
      fields.forEach(
          (name, value) -> {
            if (!matches(value, all.get(name))) {
              some.put(String.valueOf(name), differing(own.get(name), value, all.get(name)));
            }
          });
      return shown(some);
    }
    return shown(side);
  }

  private static boolean matches(@Nullable Object wanted, @Nullable Object stored) {
    if (stored == null) {
      return wanted == null || OMITTED.contains(wanted.toString());
    } else if (wanted instanceof Map<?, ?> fields) {
      return JsonFields.parsed(stored) instanceof Map<?, ?> all
          && fields.entrySet().stream()
              .allMatch(one -> matches(one.getValue(), all.get(one.getKey())));
    } else if (wanted instanceof List<?> items) {
      List<?> all =
          JsonFields.parsed(stored) instanceof List<?> list
              ? list
              : Collections.singletonList(stored);
      return all.size() == items.size()
          && IntStream.range(0, all.size()).allMatch(i -> matches(items.get(i), all.get(i)));
    } else if (wanted == null) {
      return false;
    }
    return wanted.toString().equals(stored.toString())
        || (wanted instanceof Number && isSameNumber(wanted, stored));
  }

  private static boolean isSameNumber(Object wanted, Object stored) {
    try {
      return new BigDecimal(wanted.toString()).compareTo(new BigDecimal(stored.toString())) == 0;
    } catch (NumberFormatException other) {
      return false;
    }
  }
}
