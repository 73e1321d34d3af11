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

/** Creates and deletes milestones in Gitea on PostgreSQL. */
public final class Gitea implements Definition {
  private static final String CONFIG =
      """
      I_AM_BEING_UNSAFE_RUNNING_AS_ROOT=true
      [server]
      HTTP_ADDR=${host}
      HTTP_PORT=${port}
      DISABLE_SSH=true
      [database]
      DB_TYPE=postgres
      HOST=${db.address}
      NAME=postgres
      USER=postgres
      [security]
      INSTALL_LOCK=true
      PASSWORD_HASH_ALGO=pbkdf2_v1
      [cron.update_checker]
      ENABLED=false
      """;

  @Override
  public Trial define(Trial trial, Path home) {
    var app =
        Service.process("app", home + "/bin/gitea", "web", "-w", "${data}", "-c", "${data}/app.ini")
            .dependsOn(Service.postgres("db"))
            .initialFile("app.ini", CONFIG)
            .readyAt("/api/healthz");
    var guest = Http.within(ofSeconds(3));
    var api = guest.basicAuth("ada", "open-sesame");
    var form = "application/x-www-form-urlencoded";
    var user = "user_name=ada&email=ada@example.com&password=open-sesame&retype=open-sesame";
    var path = "/api/v1/repos/ada/r/milestones";
    var milestones = HttpJson.at("http://${app.address}" + path).through(api);
    var actions =
        Actions.of("create", api, (http, n) -> http.post(path).json(milestone(n)))
            .generatesId("id")
            .matchedBy(milestones.fields("id", "title"))
            .stores(milestones.fields("id", "description"), n -> "Text " + n)
            .then(
                Actions.step("delete", api, (http, id) -> http.delete(path + "/" + id)).deletes());
    return trial
        .on(Stack.of(app))
        .setup(guest.setup("app", http -> http.post("/user/sign_up").body(user, form).ok(303)))
        .setup(api.setup("app", http -> http.post("/api/v1/user/repos").json(Map.of("name", "r"))))
        .workload(actions);
  }

  private static Map<String, String> milestone(long n) {
    return Map.of("title", "Milestone " + n, "description", "Text " + n);
  }
}
