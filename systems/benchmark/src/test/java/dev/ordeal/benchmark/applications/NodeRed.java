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
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;

public final class NodeRed implements Definition {
  @Override
  public Trial define(Trial trial, Path home) {
    String hash = "$2b$04$O1dUX/HD79.lspCrwhz71.myujdWfj1BZuWlziIcFQ1auLD/Xn0qm";
    String user = "{username: 'admin', permissions: '*', password: '" + hash + "'}";
    var app =
        Service.process("app", home + "/node_modules/.bin/node-red")
            .arguments("-u", "${data}", "-p", "${port}", "-D", "uiHost=${host}", "--no-telemetry")
            .file("settings.js", "exports.adminAuth = {type: 'credentials', users: [" + user + "]}")
            .readyWhenLogged("Started flows");
    String form =
        "client_id=node-red-admin&grant_type=password&scope=*&username=admin&password=open-sesame";
    var api =
        Http.within(ofSeconds(3))
            .login(http -> http.post("/auth/token").body(form, "application/x-www-form-urlencoded"))
            .header("Authorization", "Bearer ${login.access_token}");
    var flows = HttpJson.at("http://${app.address}/flows").through(api);
    LongFunction<?> flow = n -> Map.of("label", "" + n, "info", "Flow " + n, "nodes", List.of());
    var actions =
        Actions.of("add", api, (http, n) -> http.post("/flow").json(flow.apply(n)))
            .generatesId("id")
            .matchedBy(flows.fields("id", "label"))
            .stores(flows.fields("id", "info"), n -> "Flow " + n)
            .then(Actions.step("delete", api, (http, id) -> http.delete("/flow/" + id)).deletes());
    return trial.on(Stack.of(app)).workload(actions);
  }
}
