package dev.ordeal.runner;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.runner.Warehouse.Bug;
import dev.ordeal.workloads.Actions;
import dev.ordeal.workloads.Effect;
import dev.ordeal.workloads.Observer;
import java.io.IOException;
import java.time.Duration;
import java.util.stream.Stream;

/** Builds trials of a {@link Warehouse}. */
public final class Warehouses {
  static final Service BOOKS =
      Service.java("books", Books.class)
          .arguments("${port}")
          .http()
          .readyAt("/")
          .exemptFromFaults();

  private Warehouses() {}

  /**
   * Runs the whole list on the correct application, so that a test can set properties or kill it.
   */
  public static void main(String[] args) {
    trial(Trial.named("warehouse"), BOOKS).run().assertValid();
  }

  static Stack stack(Service books, Bug... bugs) {
    return Stack.of(app(books, bugs));
  }

  static Service app(Service books, Bug... bugs) {
    return Service.java("app", Warehouse.class)
        .dependsOn(books)
        .arguments("${port}", "${books.address}")
        .arguments(Stream.of(bugs).map(Enum::name).toArray(String[]::new))
        .readyAt("/");
  }

  static Trial trial(Trial trial, Service books, Bug... bugs) {
    var orders =
        Actions.of("order", (http, id) -> http.post("/" + id))
            .eventually(Effect.exactlyOnce(list("orders")), Effect.exactlyOnce(list("shipments")))
            .quietPeriod(Duration.ofMillis(300));
    return trial.on(stack(books, bugs)).workload(orders).allExperiments();
  }

  static Observer list(String name) {
    return Observer.named(
        name,
        node -> {
          var at = node.direct("books");
          var response = Warehouse.call("GET", at.host() + ":" + at.port(), "/" + name);
          if (response.status() != 200) {
            throw new IOException("the books did not respond");
          }
          return response.lines();
        });
  }
}
