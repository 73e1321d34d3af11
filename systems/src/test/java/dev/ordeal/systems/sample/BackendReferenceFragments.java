package dev.ordeal.systems.sample;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.client.http.Http;
import dev.ordeal.harness.cluster.Question;
import dev.ordeal.harness.cluster.containers.ContainerBackend;
import dev.ordeal.harness.cluster.containers.ProxyServer;
import dev.ordeal.harness.cluster.processes.ProcessBackend;
import dev.ordeal.harness.cluster.processes.SshHosts;
import dev.ordeal.harness.cluster.services.Compose;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import java.nio.file.Path;

/**
 * Holds the code of the reference of services and backends, so that it is compiled. The fields
 * stand in for the reader's own objects.
 */
abstract class BackendReferenceFragments {
  Trial trial;
  Stack stack;
  Service app;
  Http api;

  void services() {
    var db = Service.container("db", "postgres:17").environment("POSTGRES_PASSWORD", "test");
    var shop =
        Service.java("app", Path.of("target/shop.jar"))
            .replicas(2)
            .dependsOn(db)
            .arguments("--server.port=${port}", "--db=${db.address}");
    trial.on(Stack.of(shop));
  }

  Object droppingPackets() {
    return trial.on(Stack.of(app).packets());
  }

  Object composeFiles() {
    return Compose.file(Path.of("compose.yaml"), Path.of("compose.test.yaml")).stack("app");
  }

  Object composeFiles2() {
    return stack.with("seed", Service::runsOnce).with("mailer", Service::withoutPort);
  }

  Object resetsAndHalfCloses() {
    return trial
        .on(ContainerBackend.of(3, "my/server:1.2").proxies(ProxyServer.original()))
        .waive("link-unverified");
  }

  Object containerImages() {
    return ContainerBackend.of(3, "redis:7")
        .port(6379)
        .command("redis-server", "--dir", "/data")
        .data("/data");
  }

  Object readinessChecksStartTimeoutAndLeader() {
    return app.leaderWhen(node ->
        "leader".equals(api.at(node.direct(node.name())).get("/status").send().field("role")));
  }

  Object nodesThatAnnounceTheirOwnAddresses() {
    return ProcessBackend.of(3, "my-server", "--listen=${address}", "--peers=${addresses}")
        .packets();
  }

  Object probes() {
    return app.probe(Question.saying("PING\r\n").answered("+PONG"));
  }

  Object hostsOverSsh() {
    return Stack.of(app).on(SshHosts.of("db1", "db2", "db3").folder("/srv/ordeal"));
  }
}
