package dev.ordeal.benchmark.applications;

import static dev.ordeal.workloads.Effect.exactlyOnce;

import dev.ordeal.benchmark.Definition;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.workloads.Actions;
import dev.ordeal.workloads.HttpJson;
import java.nio.file.Path;
import java.util.Map;

public final class JsonServer implements Definition {
  @Override
  public Trial define(Trial trial, Path home) {
    var app =
        Service.process("app", home + "/node_modules/.bin/json-server")
            .arguments("db.json", "--quiet", "--host=${host}", "--port=${port}")
            .initialFile("db.json", "{\"posts\": []}")
            .readyAt("/posts?_limit=1");
    var posts = HttpJson.at("http://${app.address}/posts?_page=1&_limit=100");
    var actions =
        Actions.of("post", (http, id) -> http.post("/posts").json(post(id)))
            .eventually(exactlyOnce(posts.fields("id")))
            .stores(posts.fields("id", ""), id -> post(id))
            .then(Actions.step("delete", (http, id) -> http.delete("/posts/" + id)).deletes());
    return trial.on(Stack.of(app)).workload(actions);
  }

  private static Map<String, ?> post(long id) {
    return Map.of("id", id, "title", "Post " + id);
  }
}
