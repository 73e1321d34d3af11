package dev.ordeal.runner.applications;

import static dev.ordeal.workloads.Effect.exactlyOnce;
import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.client.AsyncClient;
import dev.ordeal.harness.client.Client;
import dev.ordeal.history.Op;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.results.RunStore;
import dev.ordeal.runner.applications.Blueprint.Ids;
import dev.ordeal.runner.applications.Blueprint.Listing;
import dev.ordeal.workloads.Actions;
import dev.ordeal.workloads.HttpJson;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The trial that a user would write for a generated application.
 *
 * @param lines the lines that the user has added because a verdict suggested them
 */
record GeneratedTrial(Blueprint plan, Set<String> lines) {
  private static final String PAGES = ".pages(\"page=${page}\")";
  private static final String MATCHED_BY = ".matchedBy(...)";
  private static final String ANY_WRITER = ".otherWriters()";
  private static final Pattern WRITER = Pattern.compile("\\.otherWriters\\(\"([^\"]+)\"\\)");

  /** Returns a copy with the lines that the findings of a run suggest. */
  GeneratedTrial advisedBy(Run run) {
    var more = new TreeSet<>(lines);
    for (var finding : run.verdict().evidence().causes()) {
      List.of(PAGES, MATCHED_BY, ANY_WRITER).stream()
          .filter(finding.text()::contains)
          .forEach(more::add);
      WRITER.matcher(finding.text()).results().map(MatchResult::group).forEach(more::add);
    }
    return new GeneratedTrial(plan, more);
  }

  private List<String> patterns() {
    return lines.stream()
        .flatMap(line -> WRITER.matcher(line).results())
        .map(one -> one.group(1))
        .toList();
  }

  private boolean isCounted() {
    return plan.ids() == Ids.COUNTED && !lines.contains(MATCHED_BY);
  }

  /** Returns whether the user has declared a row to be another writer's. */
  boolean declares(OrderApp.Row row) {
    String id = String.valueOf(plan.ids() == Ids.CHOSEN ? row.id() : row.title());
    return lines.contains(ANY_WRITER)
        || patterns().stream().anyMatch(pattern -> id.matches(pattern.replace("*", ".*")));
  }

  private static Client.Connector clients(GeneratedStack stack, BiFunction<OrderApp, Op, Op> work) {
    return node -> {
      var rpc = node.rpc();
      OrderApp app = stack.app();
      return (AsyncClient)
          op ->
              rpc.call(Map.of("type", "ping"), ofSeconds(1)).thenApply(any -> work.apply(app, op));
    };
  }

  private Actions actions(GeneratedStack stack) {
    HttpJson page = HttpJson.at(stack.url()).items("data");
    boolean isPaged = plan.listing() == Listing.DECLARED_PAGES || lines.contains(PAGES);
    HttpJson list = isPaged ? page.pages("page=${page}") : page;
    Actions orders = Actions.of("order", clients(stack, OrderApp::order)).rate(4);
    if (plan.ids() != Ids.CHOSEN) {
      orders = orders.generatesId();
    }
    orders =
        plan.ids() == Ids.CHOSEN || isCounted()
            ? orders.eventually(exactlyOnce(list.fields("id")))
            : orders.matchedBy(list.fields("id", "title"));
    if (plan.hasStub() && !isCounted()) {
      orders = orders.eventually(exactlyOnce("charges", stack::charges).permanent());
    }
    orders =
        orders
            .stores(list.fields("id", "text"), n -> "text " + n)
            .eventually("stuck", list.where("status", "PENDING").fields("id"))
            .observerTimeout(ofSeconds(60));
    if (plan.hasDeletes()) {
      orders = orders.then(Actions.of("delete", clients(stack, OrderApp::delete)).deletes());
    }
    for (String pattern : patterns()) {
      orders = orders.otherWriters(pattern);
    }
    return lines.contains(ANY_WRITER) ? orders.otherWriters() : orders;
  }

  Run run(GeneratedStack stack, Path store) {
    Trial trial =
        Trial.named("orders")
            .on(stack)
            .workload(actions(stack))
            .recovery(ofSeconds(8))
            .seed(plan.seed())
            .store(RunStore.at(store).withoutReports())
            .quiet();
    return plan.isTimed()
        ? trial.faults(Plan.parse("kill app, 1 s of every 6 s")).time(ofSeconds(14)).run()
        : trial.allExperiments().run();
  }
}
