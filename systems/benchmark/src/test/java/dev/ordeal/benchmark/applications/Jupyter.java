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

public final class Jupyter implements Definition {
  @Override
  public Trial define(Trial trial, Path home) {
    var app =
        Service.process("app", home + "/bin/jupyter-server")
            .arguments("--ip=${host}", "--port=${port}", "--port-retries=0", "--allow-root")
            .arguments("--ServerApp.disable_check_xsrf=True", "--IdentityProvider.cookie_name=user")
            .environment("HOME", "${data}")
            .environment("JUPYTER_TOKEN", "open-sesame")
            .readyAt("/api");
    String form = "application/x-www-form-urlencoded";
    var api =
        Http.within(ofSeconds(3))
            .login(http -> http.post("/login").body("password=open-sesame", form).ok(302));
    String path = "/api/contents/";
    var files = HttpJson.at("http://${app.address}" + path + "${id}").through(api);
    var folder = HttpJson.at("http://${app.address}" + path).through(api).items("content");
    LongFunction<?> file = id -> Map.of("type", "file", "format", "text", "content", "File " + id);
    var actions =
        Actions.of("save", api, (http, id) -> http.put(path + id).json(file.apply(id)))
            .eventually(exactlyOnce(folder.fields("name")))
            .stores(files.fields("name", "content"), id -> "File " + id)
            .then(Actions.step("delete", api, (http, id) -> http.delete(path + id)).deletes());
    return trial.on(Stack.of(app)).workload(actions);
  }
}
