package dev.ordeal.benchmark.applications;

import static com.rabbitmq.client.Address.parseAddresses;
import static dev.ordeal.workloads.Effect.atMostOnce;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofSeconds;

import com.rabbitmq.client.ConnectionFactory;
import dev.ordeal.benchmark.Definition;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.Outcomes;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.history.Op;
import dev.ordeal.workloads.Actions;
import dev.ordeal.workloads.jdbc.Sql;
import java.nio.file.Path;
import java.util.function.Function;

public final class Zipkin implements Definition {
  @Override
  public Trial define(Trial trial, Path home) {
    var mq = Service.rabbitmq("mq").file("rabbitmq.conf", "heartbeat = 3\n");
    var url = "jdbc:mariadb://${db.address}/test?socketTimeout=5000&connectTimeout=5000";
    var app =
        Service.java("app", home.resolve("zipkin-server.jar"))
            .dependsOn(mq, Service.mysql("db"))
            .arguments("--armeria.ports[0].ip=${host}", "--armeria.ports[0].port=${port}")
            .arguments("--RABBIT_ADDRESSES=${mq.address}", "--STORAGE_TYPE=mysql")
            .arguments("--MYSQL_JDBC_URL=" + url, "--MYSQL_USER=root")
            .startTimeout(ofSeconds(90));
    var sql = Sql.at("jdbc:mariadb://${db.address}/test", "root", "");
    var ids = sql.ids("select name from zipkin_spans");
    var tags = sql.rows("select hex(trace_id), cast(a_value as char) from zipkin_annotations");
    var clients = Outcomes.standard().within(ofSeconds(3)).connector(Zipkin::connect);
    var spans = Actions.of("report", clients).eventually(atMostOnce(ids)).stores(tags, n -> n);
    return trial.on(Stack.of(mq, app)).setup(sql.script(home.resolve("mysql.sql"))).workload(spans);
  }

  private static Client connect(Node node) throws Exception {
    var span = "[{\"traceId\":%d,\"id\":1,\"name\":%<d,\"timestamp\":1,\"tags\":{\"n\":%<d}}]";
    var broker = new ConnectionFactory().newConnection(parseAddresses("" + node.hostPort()));
    var queue = broker.createChannel();
    Function<Op, byte[]> body = op -> span.formatted(op.value()).getBytes(UTF_8);
    return Client.does("report", op -> queue.basicPublish("", "zipkin", null, body.apply(op)))
        .closing(broker::abort);
  }
}
