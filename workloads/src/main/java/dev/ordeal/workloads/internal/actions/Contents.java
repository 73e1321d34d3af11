package dev.ordeal.workloads.internal.actions;

import dev.ordeal.checkers.actions.internal.ObservedIds;
import dev.ordeal.checkers.actions.internal.Rule;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.workloads.internal.RowList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.stream.Collectors;

/**
 * Compares the rows of an observer with what their actions sent, and returns the rows of {@link
 * Rule#CONTENT}.
 */
public record Contents(
    String flow, ActionConnector.Source rows, LongFunction<?> sent, boolean isCounted)
    implements ActionConnector.Source {
  /** The ids from before the first action. */
  private record Seed(Set<Object> ids) {}

  @Override
  public Collection<?> read(Node node) throws Exception {
    var context = ObserverContext.current();
    var result = rows.read(node);
    boolean mayOmit = !(result instanceof RowList list) || list.omitsFields();
    var all = ObserverResults.contents(result);
    Seed seed =
        context.remembered(
            flow,
            Seed.class,
            () ->
                new Seed(
                    all.stream()
                        .map(row -> ObservedIds.normalized(row.get(0)))
                        .collect(Collectors.toSet())));
    var match = context.remembered(flow, ContentMatch.class, ContentMatch::new);
    var results = new ArrayList<Object>();
    for (List<?> row : all) {
      Object key = ObservedIds.normalized(row.get(0));
      Object stored = row.size() == 2 ? row.get(1) : row.subList(1, row.size());
      Long owner = context.issued().owner(flow, row).orElse(null);
      if (owner != null) {
        Object wanted = sent.apply(owner);
        results.add(
            match.matches(wanted, stored, mayOmit)
                ? owner
                : Arrays.asList(
                    owner,
                    match.differing(stored, wanted, stored),
                    match.differing(wanted, wanted, stored)));
      } else if (isCounted && !seed.ids.contains(key)) {
        var possible =
            context.issued().possibleOwners(flow, key).stream().map(sent::apply).toList();
        if (!possible.isEmpty()
            && possible.stream().noneMatch(wanted -> match.matches(wanted, stored, mayOmit))) {
          results.add(Arrays.asList(key, match.differing(stored, possible.get(0), stored), null));
        }
      }
    }
    return results;
  }
}
