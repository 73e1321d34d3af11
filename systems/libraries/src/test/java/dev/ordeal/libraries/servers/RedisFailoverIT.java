package dev.ordeal.libraries.servers;

import static dev.ordeal.libraries.servers.SqlFailoverMatrix.FAILOVER;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Question;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.harness.cluster.services.TlsCertificate;
import io.lettuce.core.RedisClient;
import io.lettuce.core.ScriptOutputType;
import io.lettuce.core.api.StatefulRedisConnection;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisProtocol;

/** Tests a read-only failover with each way in which Jedis and Lettuce use Redis 7. */
@Tag("ci")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RedisFailoverIT {
  private static final String WRITE = "return redis.call('incr', 'n')";
  private static final String READ = "return redis.call('get', 'n')";
  private static final String LIBRARY =
      """
      #!lua name=test
      redis.register_function('put', function() %s end)
      redis.register_function{function_name='get', callback=function() %s end, flags={'no-writes'}}
      """
          .formatted(WRITE, READ);

  private final RedisClient lettuce = RedisClient.create();
  private Cluster cluster;

  @BeforeAll
  void open(@TempDir Path folder) throws IOException {
    Clusters.assumeInstalled("redis-server");
    cluster = Clusters.open(Stack.of(Service.redis("db")), folder);
    try (var redis = jedis(RedisProtocol.RESP2)) {
      redis.functionLoad(LIBRARY);
      redis.incr("n");
    }
  }

  @AfterAll
  void close() throws Exception {
    lettuce.close();
    if (cluster != null) {
      cluster.close();
    }
  }

  private Jedis jedis(RedisProtocol protocol) {
    var at = cluster.nodes().get(0).hostPort();
    return new Jedis(
        at.host(),
        at.port(),
        DefaultJedisClientConfig.builder().protocol(protocol).timeoutMillis(60_000).build());
  }

  private Stream<DynamicTest> withJedis(
      Map<String, Function<Jedis, Object>> calls, String result, String report) {
    return Stream.of(RedisProtocol.RESP2, RedisProtocol.RESP3)
        .flatMap(protocol ->
            calls.entrySet().stream()
                .map(call ->
                    DynamicTest.dynamicTest(
                        call.getKey() + " in " + protocol,
                        () -> {
                          try (var redis = jedis(protocol)) {
                            check(() -> call.getValue().apply(redis), result, report);
                          }
                        })));
  }

  /** Makes a call before and during a failover, which must leave the counter unchanged. */
  private void check(Supplier<Object> call, String result, String report) throws Exception {
    try (var observer = jedis(RedisProtocol.RESP2)) {
      assertThat(call.get()).isNotNull();
      observer.set("n", "4711");
      var heal = Clusters.inject(cluster, FAILOVER);
      Object outcome;
      try {
        outcome = call.get();
      } catch (RuntimeException error) {
        outcome = error;
      }

      assertThat(heal.call()).contains(report);
      assertThat(String.valueOf(outcome)).containsPattern(result);
      assertThat(observer.get("n")).isEqualTo("4711");
    }
  }

  @TestFactory
  Stream<DynamicTest> a_write_is_rejected_and_confirms_the_fault() {
    return withJedis(
        Map.of(
            "command", redis -> redis.incr("n"),
            "large command", redis -> redis.set("large", "x".repeat(300_000)),
            "pipeline",
                redis -> {
                  var pipeline = redis.pipelined();
                  pipeline.get("n");
                  pipeline.incr("n");
                  return pipeline.syncAndReturnAll().get(1);
                },
            "MULTI",
                redis -> {
                  var transaction = redis.multi();
                  transaction.incr("n");
                  return transaction.exec();
                },
            "EVAL", redis -> redis.eval(WRITE),
            "EVAL with flags", redis -> redis.eval("#!lua\n" + WRITE),
            "EVALSHA", redis -> redis.evalsha(redis.scriptLoad(WRITE)),
            "FCALL", redis -> redis.fcall("put", List.of(), List.of())),
        ": (READONLY|EXECABORT)",
        "bit=true");
  }

  @TestFactory
  Stream<DynamicTest> a_read_passes_and_confirms_nothing() {
    return withJedis(
        Map.of(
            "GET", redis -> redis.get("n"),
            "INFO of another section", redis -> redis.info("server") + redis.get("n"),
            "reading EVAL", redis -> redis.eval(READ),
            "reading EVALSHA", redis -> redis.evalsha(redis.scriptLoad(READ)),
            "reading FCALL", redis -> redis.fcall("get", List.of(), List.of())),
        "4711$",
        "only reads");
  }

  @TestFactory
  Stream<DynamicTest> a_check_of_the_role_sees_a_replica_and_confirms_the_fault() {
    return withJedis(
        Map.of("ROLE", Jedis::role, "INFO", Jedis::info), "(\\[|role:)slave", "bit=true");
  }

  @Test
  void lettuce_meets_the_same() throws Exception {
    List<Function<StatefulRedisConnection<String, String>, Object>> writes =
        List.of(
            redis -> redis.sync().incr("n"),
            redis -> redis.sync().eval(WRITE, ScriptOutputType.INTEGER),
            redis -> {
              for (int i = 0; i < 500; i++) {
                var _ = redis.async().incr("n");
              }
              return redis.sync().incr("n");
            },
            redis -> {
              redis.sync().multi();
              redis.sync().incr("n");
              return redis.sync().exec();
            });
    for (var write : writes) {
      try (var redis =
          lettuce.connect(
              io.lettuce.core.RedisURI.create("redis://" + cluster.nodes().get(0).hostPort()))) {
        check(() -> write.apply(redis), ": (READONLY|EXECABORT)", "bit=true");
      }
    }
  }

  @Test
  void each_command_that_the_server_calls_a_write_is_rejected() throws Exception {
    try (var redis = jedis(RedisProtocol.RESP2)) {
      var writes = redis.aclCat("write").stream().filter(name -> !name.startsWith("function|"));
      Clusters.inject(cluster, FAILOVER).call();

      assertThat(writes)
          .isNotEmpty()
          .allSatisfy(name ->
              assertThatThrownBy(
                      () -> redis.sendCommand(() -> name.split("\\|")[0].getBytes(UTF_8)))
                  .hasMessageStartingWith("READONLY"));
    }
  }

  @Test
  @SuppressWarnings("deprecation") // SslOptions takes no SSLContext.
  void tls_is_reported(@TempDir Path folder) throws Exception {
    var certificate = TlsCertificate.generate();
    String pem =
        Files.writeString(
                folder.resolve("tls.pem"),
                certificate.certificatePem() + certificate.privateKeyPem())
            .toString();
    var db =
        Service.process("db", "redis-server", "--bind", "${host}", "--port", "0")
            .arguments("--tls-port", "${port}", "--tls-auth-clients", "no")
            .arguments("--tls-cert-file", pem, "--tls-key-file", pem)
            .probe(Question.redis());
    var tls =
        DefaultJedisClientConfig.builder()
            .ssl(true)
            .timeoutMillis(60_000)
            .sslSocketFactory(certificate.sslContext().getSocketFactory());
    try (var secure = Clusters.open(Stack.of(db), folder);
        var redis = new Jedis("127.0.0.1", secure.nodes().get(0).hostPort().port(), tls.build())) {
      var heal = Clusters.inject(secure, FAILOVER);
      redis.incr("n");

      assertThat(heal.call()).contains("bit=false", "is encrypted");
    }
  }

  @Test
  void an_inline_command_is_reported() throws Exception {
    var at = cluster.nodes().get(0).hostPort();
    var heal = Clusters.inject(cluster, FAILOVER);
    try (var socket = new Socket(at.host(), at.port())) {
      socket.getOutputStream().write("INCR n\r\n".getBytes(UTF_8));
      assertThat(socket.getInputStream().read()).isEqualTo(':');
    }

    assertThat(heal.call()).contains("bit=false", "cannot parse");
  }
}
