package dev.ordeal.benchmark.applications;

import static dev.ordeal.workloads.Effect.exactlyOnce;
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
import java.util.function.LongFunction;

public final class ParseServer implements Definition {
  @Override
  public Trial define(Trial trial, Path home) {
    var app =
        Service.process("app", home + "/node_modules/.bin/parse-server")
            .dependsOn(Service.postgres("db"))
            .arguments("--host=${host}", "--port=${port}", "--appId=app", "--masterKey=sesame")
            .arguments("--databaseURI=postgres://postgres@${db.address}/postgres")
            .readyAt("/parse/health");
    var anonymous = Http.within(ofSeconds(3)).header("X-Parse-Application-Id", "app");
    var api = anonymous.header("X-Parse-Master-Key", "sesame");
    String path = "/parse/classes/Note/";
    var list = HttpJson.at("http://${app.address}" + path + "?order=createdAt,objectId&limit=500");
    var notes = list.through(api).items("results").pages("skip=${offset}");
    var create =
        Actions.of("create", api, (http, n) -> http.post(path).json(Map.of("text", "Note " + n)))
            .generatesId("objectId")
            .matchedBy(notes.fields("objectId", "text"))
            .stores(notes.fields("objectId", "text"), n -> "Note " + n)
            .then(Actions.step("delete", api, (http, id) -> http.delete(path + id)).deletes());
    LongFunction<?> device = n -> Map.of("installationId", "" + n, "deviceType", "ios");
    String registry = "/parse/installations";
    var devices = HttpJson.at("http://${app.address}" + registry + "?limit=1000000");
    var register =
        Actions.of("register", api, (http, n) -> http.post(registry).json(device.apply(n)))
            .eventually(
                exactlyOnce(devices.through(api).items("results").fields("installationId")));
    return trial.on(Stack.of(app)).workload(create.and(register.idempotent()));
  }
}
