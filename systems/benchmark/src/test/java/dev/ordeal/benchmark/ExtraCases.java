package dev.ordeal.benchmark;

import static dev.ordeal.benchmark.Case.MISSING;
import static dev.ordeal.benchmark.Fixture.LOGGING;
import static dev.ordeal.workloads.Effect.atLeastOnce;
import static dev.ordeal.workloads.Effect.exactlyOnce;

import java.util.List;
import java.util.Set;

/** Defects of current releases that Ordeal found. They do not count as published bugs. */
final class ExtraCases {
  private ExtraCases() {}

  static List<Case> all() {
    return List.of(
        new Case("jetcd-watch", "jetcd", "")
            .buggy("io.etcd:jetcd-core:0.8.7")
            .safeSetting()
            .application("development.JetcdFeed", LOGGING)
            .needs(Fixture::etcd)
            .options(app -> app.replicas(2))
            .invariants((fixture, actions) ->
                actions.eventually(
                    atLeastOnce(fixture.recorded("app-1")), atLeastOnce(fixture.recorded("app-2"))))
            .plan(40, "reset app->etcd, about 20 ms with gaps of about 600 ms")
            .cause(MISSING, "the watch skipped the revisions"),
        new Case("mapdb-current", "MapDB", "jankotek/mapdb/issues/944")
            .buggy("org.mapdb:mapdb:3.1.0")
            .application("development.MapDb3Store")
            .effect(fixture -> exactlyOnce(fixture.stored()))
            .plan(200, "sweep app in org.mapdb with crash")
            .cause(Set.of("failed-restart", "no-progress"), "PointerChecksumBroken"));
  }
}
