package dev.ordeal.workloads.internal.actions;

import dev.ordeal.checkers.actions.internal.ObservedIds;
import dev.ordeal.checkers.actions.internal.Rule;
import dev.ordeal.harness.cluster.Node;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongFunction;
import java.util.stream.Collectors;

/**
 * Compares the rows of an observer with what their actions sent, and returns the rows of {@link
 * Rule#CONTENT}.
 */
public final class Contents implements ActionConnector.Source {
  private final String flow;
  private final ActionConnector.Source rows;
  private final LongFunction<?> sent;
  private final boolean isCounted;

  /** All sessions share this set, so that the baseline measures for those with an early fault. */
  private final Set<ContentMatch.Zero> omitted = ConcurrentHashMap.newKeySet();

  /** The ids from before the first action. */
  private record Seed(Set<Object> ids) {}

  /** Creates the comparison for the entities of one flow. */
  public Contents(
      String flow, ActionConnector.Source rows, LongFunction<?> sent, boolean isCounted) {
    this.flow = flow;
    this.rows = rows;
    this.sent = sent;
    this.isCounted = isCounted;
  }

  String flow() {
    return flow;
  }

  /**
   * Returns the id of each row that matches, and the difference of each other row.
   *
   * @throws IllegalStateException if no row is wrong, but one lacks a value that the server may
   *     omit
   */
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
    var zeros = context.remembered(flow, OmittedZeros.class, () -> new OmittedZeros(omitted));
    var owners = all.stream().map(row -> context.issued().owner(flow, row)).toList();
    var owned = new ArrayList<ContentMatch>();
    for (int i = 0; i < all.size(); i++) {
      List<?> row = all.get(i);
      owners.get(i).ifPresent(owner -> owned.add(compare(owner, row, zeros)));
    }
    zeros.measure(owned, !context.followsFault());

    var results = new ArrayList<Object>();
    var matches = owned.iterator();
    Optional<String> doubt = Optional.empty();
    for (int i = 0; i < all.size(); i++) {
      List<?> row = all.get(i);
      Object key = ObservedIds.normalized(row.get(0));
      Long owner = owners.get(i).orElse(null);
      if (owner != null) {
        ContentMatch first = matches.next();
        // A later row may have shown that the server returns what this one lacks.
        ContentMatch match = first.absent().isEmpty() ? first : compare(owner, row, zeros);
        if (match.matches()) {
          results.add(owner);
          doubt = doubt.or(() -> zeros.doubt(owner, match));
        } else {
          results.add(Arrays.asList(owner, match.storedDifference(), match.sentDifference()));
        }
      } else if (isCounted && !seed.ids.contains(key)) {
        var possible =
            context.issued().possibleOwners(flow, key).stream()
                .map(action -> compare(action, row, zeros))
                .toList();
        if (!possible.isEmpty() && possible.stream().noneMatch(ContentMatch::matches)) {
          results.add(Arrays.asList(key, possible.get(0).storedDifference(), null));
        }
      }
    }
    if (doubt.isPresent() && results.stream().noneMatch(List.class::isInstance)) {
      throw new IllegalStateException(doubt.get());
    }
    return results;
  }

  private ContentMatch compare(long action, List<?> row, OmittedZeros zeros) {
    return new ContentMatch(sent.apply(action), JsonRow.content(row), zeros.returned());
  }
}
