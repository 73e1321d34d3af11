package dev.ordeal.harness.junit;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialAccess;
import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.results.RunFolder;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.extension.ExtensionContext.Store;
import org.junit.jupiter.api.extension.ParameterResolutionException;

/**
 * A cluster that Ordeal's JUnit extension has opened for one test, or for all tests of a class.
 *
 * @param folder the run directory that holds the cluster's logs and data
 */
record OpenCluster(Cluster cluster, RunFolder folder) {

  /** Returns the cluster of the current test or of its class, if there is one. */
  static Optional<OpenCluster> in(Store store) {
    return Optional.ofNullable(store.get(OpenCluster.class, OpenCluster.class));
  }

  /** Opens a cluster on the trial's backend. JUnit closes it together with the store. */
  static OpenCluster open(Trial trial, Store store) {
    Backend backend =
        trial
            .backend()
            .orElseThrow(() ->
                new ParameterResolutionException(
                    "a Cluster parameter requires a backend: register the extension with"
                        + " OrdealExtension.on(backend)"));
    RunFolder folder = trial.store().create(trial.name(), Instant.now());
    Cluster cluster =
        backend.open(
            TrialAccess.prepared(trial, new Site(trial.seed(), folder.logs(), folder.data())));
    store.put(Closing.class, Closing.of(cluster::close));
    var open = new OpenCluster(cluster, folder);
    store.put(OpenCluster.class, open);
    return open;
  }
}
