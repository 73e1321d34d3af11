package dev.ordeal.benchmark.applications;

import static dev.ordeal.workloads.Effect.exactlyOnce;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.benchmark.Definition;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.client.http.HttpCall;
import dev.ordeal.harness.client.http.HttpSession;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.workloads.Actions;
import dev.ordeal.workloads.HttpJson;
import java.net.URLEncoder;
import java.nio.file.Path;

/** Inserts and deletes resources with SPARQL, in Fuseki's TDB2 store. */
public final class Fuseki implements Definition {
  @Override
  public Trial define(Trial trial, Path home) {
    var app =
        Service.java("app", home.resolve("jena-fuseki-server.jar"))
            .arguments("--localhost", "--port=${port}", "--tdb2", "--loc=.", "--update", "/ds")
            .readyAt("/$/ping");
    var insert = "INSERT DATA {<urn:n:ID> <urn:id> ID; <urn:text> 'Text ID'}";
    var delete = "DELETE WHERE {<urn:n:ID> ?p ?o}";
    var select = "SELECT * {?s <urn:id> ?id OPTIONAL {?s <urn:text> ?text}}";
    var url = "http://${app.address}/ds/query?query=" + URLEncoder.encode(select, UTF_8);
    var rows = HttpJson.at(url).items("/results/bindings");
    var actions =
        Actions.of("insert", (http, n) -> update(http, insert, n))
            .eventually(exactlyOnce(rows.fields("/id/value")))
            .stores(rows.fields("/id/value", "/text/value"), n -> "Text " + n)
            .then(Actions.step("delete", (http, id) -> update(http, delete, id)).deletes());
    return trial.on(Stack.of(app)).workload(actions);
  }

  private static HttpCall update(HttpSession http, String template, Object id) {
    var sparql = template.replace("ID", id.toString());
    return http.post("/ds/update").body(sparql, "application/sparql-update");
  }
}
