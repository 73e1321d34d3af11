package dev.ordeal.benchmark.applications;

import static com.rabbitmq.client.Address.parseAddresses;
import static com.rabbitmq.client.MessageProperties.PERSISTENT_BASIC;
import static dev.ordeal.workloads.Effect.exactlyOnce;
import static java.time.Duration.ofSeconds;

import com.rabbitmq.client.ConnectionFactory;
import dev.ordeal.benchmark.Definition;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.client.Outcomes;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.history.Op;
import dev.ordeal.workloads.Actions;
import dev.ordeal.workloads.HttpJson;
import dev.ordeal.workloads.jdbc.Sql;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

public final class Zipkin implements Definition {
  @Override
  public Trial define(Trial trial, Path home) throws IOException {
    var mq = Service.rabbitmq("mq");
    var app =
        Service.java("app", home.resolve("zipkin-server.jar"))
            .dependsOn(mq, Service.mysql("db"))
            .arguments("--armeria.ports[0].ip=${host}", "--armeria.ports[0].port=${port}")
            .arguments("--RABBIT_ADDRESSES=${mq.address}", "--STORAGE_TYPE=mysql")
            .arguments("--MYSQL_JDBC_URL=jdbc:mariadb://${db.address}/test", "--MYSQL_USER=root")
            .startTimeout(ofSeconds(90));
    var sql = Sql.at("jdbc:mariadb://${db.address}/test?allowMultiQueries=true", "root", "");
    var schema = sql.script(Files.readString(home.resolve("mysql.sql")));
    var traces = HttpJson.at("http://${app.address}/api/v2/traces?limit=1000000&endTs=1000");
    var clients = Outcomes.standard().within(ofSeconds(3)).connector(node -> op -> send(node, op));
    var spans = Actions.of("report", clients).eventually(exactlyOnce(traces.fields("/0/name")));
    var checked = spans.stores(traces.fields("/0/name", "/0/tags/n"), n -> "" + n);
    return trial.on(Stack.of(mq, app)).setup(schema).workload(checked);
  }

  private static Op send(Node node, Op op) throws Exception {
    var span = "[{\"traceId\":%d,\"id\":1,\"name\":%<d,\"timestamp\":1,\"tags\":{\"n\":%<d}}]";
    try (var broker = new ConnectionFactory().newConnection(parseAddresses("" + node.hostPort()))) {
      var channel = broker.createChannel();
      channel.confirmSelect();
      channel.basicPublish("", "zipkin", PERSISTENT_BASIC, span.formatted(op.value()).getBytes());
      return channel.waitForConfirms() ? op.ok() : op.info("nack");
    }
  }
}
