package dev.ordeal.benchmark.applications;

import static java.time.Duration.ofSeconds;

import dev.ordeal.benchmark.Definition;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.client.http.Http;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.workloads.Actions;
import dev.ordeal.workloads.HttpJson;
import java.nio.file.Path;
import java.util.Map;

/** Creates and deletes persistent stubs through WireMock's admin API. */
public final class WireMock implements Definition {
  @Override
  public Trial define(Trial trial, Path home) {
    var app =
        Service.java("app", home.resolve("wiremock-standalone.jar"))
            .arguments("--bind-address=${host}", "--port=${port}", "--no-request-journal")
            .arguments("--admin-api-basic-auth=ada:open-sesame");
    var api = Http.within(ofSeconds(3)).basicAuth("ada", "open-sesame");
    var path = "/__admin/mappings";
    var stubs = HttpJson.at("http://${app.address}" + path).through(api).items("mappings");
    var actions =
        Actions.of("create", api, (http, n) -> http.post(path).json(stub(n)))
            .generatesId("id")
            .matchedBy(stubs.fields("id", "name"))
            .stores(stubs.fields("id", "/response/body"), n -> "Body " + n)
            .then(
                Actions.step("delete", api, (http, id) -> http.delete(path + "/" + id)).deletes());
    return trial.on(Stack.of(app)).workload(actions);
  }

  private static Map<String, Object> stub(long n) {
    var request = Map.of("url", "/" + n);
    var response = Map.of("body", "Body " + n);
    return Map.of(
        "name", "stub-" + n, "persistent", true, "request", request, "response", response);
  }
}
