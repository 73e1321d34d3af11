package dev.ordeal.benchmark;

import dev.ordeal.benchmark.Subject.Variant;
import dev.ordeal.benchmark.applications.Fuseki;
import dev.ordeal.benchmark.applications.Gitea;
import dev.ordeal.benchmark.applications.JsonServer;
import dev.ordeal.benchmark.applications.Jupyter;
import dev.ordeal.benchmark.applications.NodeRed;
import dev.ordeal.benchmark.applications.ParseServer;
import dev.ordeal.benchmark.applications.WireMock;
import dev.ordeal.benchmark.applications.Zipkin;
import dev.ordeal.harness.Trial;
import java.io.IOException;
import java.util.List;

/** The list of all applications. */
public final class Applications {
  private static final Release PARSE = Release.npm("parse-server", "9.10.0");
  private static final Release JSON_SERVER = Release.npm("json-server", "0.17.4");
  private static final Release NODE_RED = Release.npm("node-red", "4.1.1");
  private static final Release JUPYTER = Release.conda("jupyter_server", "2.17.0");
  private static final Release ZIPKIN =
      Release.maven("io.zipkin:zipkin-server:3.5.1:jar:exec")
          .extracting("zipkin-server.jar", "BOOT-INF/lib/zipkin-storage-mysql-v1-3.5.1.jar")
          .extracting("zipkin-storage-mysql-v1-3.5.1.jar", "mysql.sql");

  // These three are held out: their trials are written from the manual alone.
  private static final Release GITEA = Release.conda("gitea", "1.25.5");
  private static final Release FUSEKI = Release.maven("org.apache.jena:jena-fuseki-server:5.6.0");
  private static final Release WIREMOCK = Release.maven("org.wiremock:wiremock-standalone:3.13.2");

  private static final String LATE_WRITE = "it responds before it has written its file";

  private Applications() {}

  static List<Application> all() {
    return List.of(
        new Application("parse-server", PARSE, new ParseServer())
            .known("*", "repeated-effect in installations", "concurrent registrations race")
            .known("*", "unexplained-effect", "a request after an error is stored without its body")
            .known("app->db: *", "hung-call", "the pool has no query timeout"),
        new Application("json-server", JSON_SERVER, new JsonServer())
            .known("app: *", "lost-effect", LATE_WRITE)
            .known("app: *", "lost-delete", LATE_WRITE),
        new Application("node-red", NODE_RED, new NodeRed()),
        new Application("jupyter", JUPYTER, new Jupyter())
            .known(
                "app: *",
                "wrong-content in contents-content",
                "an interrupted save leaves a new file empty"),
        new Application("zipkin", ZIPKIN, new Zipkin()),
        new Application("gitea", GITEA, new Gitea())
            .known("app->db: silence *", "hung-call", "database calls have no socket timeout"),
        new Application("fuseki", FUSEKI, new Fuseki())
            .known(
                "app: *",
                "failed-restart",
                "a partial journal entry or a half-created database prevents the start"),
        new Application("wiremock", WIREMOCK, new WireMock())
            .known("app: *", "failed-restart", "an empty stub file prevents the start"));
  }

  /** Returns an application's trial as the benchmark runs it, to which you can add settings. */
  public static Trial written(String name) throws IOException {
    return trial(name, Variant.WRITTEN);
  }

  /** Returns an application's trial with its known findings accepted. */
  public static Trial accepted(String name) throws IOException {
    return trial(name, Variant.ACCEPTED);
  }

  private static Trial trial(String name, Variant variant) throws IOException {
    for (Application application : all()) {
      if (application.name.equals(name)) {
        return application.withDefaultPlan(application.trial(variant));
      }
    }
    var known = all().stream().map(application -> application.name).toList();
    throw new IllegalArgumentException(
        "no application is named " + name + "; choose from " + known);
  }
}
