package app.heldout;

import static java.time.Duration.ofMillis;

import app.App;
import app.Primary;
import java.util.Map;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.jedis.JedisConnectionFactory;
import org.springframework.data.redis.connection.stream.StreamOffset;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.stream.StreamMessageListenerContainer;
import org.springframework.data.redis.stream.StreamMessageListenerContainer.StreamMessageListenerContainerOptions;
import org.springframework.data.redis.stream.StreamMessageListenerContainer.StreamReadRequest;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPool;
import redis.clients.jedis.util.Pool;

/** Adds each action to a stream, and listens to it. The safe setting polls on after an error. */
public class SpringStreams {
  public static void main(String[] arguments) throws Exception {
    var options = StreamMessageListenerContainerOptions.builder().pollTimeout(ofMillis(500));
    var container = StreamMessageListenerContainer.create(connect(), options.build());
    var request =
        StreamReadRequest.builder(StreamOffset.fromStart("jobs"))
            .errorHandler(SpringStreams::pause);
    if (App.safe()) {
      request.cancelOnError(failure -> false);
    }
    container.register(request.build(), record -> App.record("done", record.getValue().get("id")));
    container.start();
    App.onShutdown(container::stop);
    App.reportIfNoThreadRuns("StreamPollTask");

    var redis = new Primary<>(SpringStreams::connect, JedisConnectionFactory::destroy);
    App.serve(id ->
        redis.use(factory ->
            new StringRedisTemplate(factory).opsForStream().add("jobs", Map.of("id", "" + id))));
  }

  private static JedisConnectionFactory connect() {
    var server = new RedisStandaloneConfiguration(App.host("redis"), App.port("redis"));
    var factory =
        new JedisConnectionFactory(server) {
          /** By default, a blocking read has no socket timeout. */
          @Override
          protected Pool<Jedis> createRedisPool() {
            var timeouts = DefaultJedisClientConfig.builder().blockingSocketTimeoutMillis(2000);
            return new JedisPool(HostAndPort.from(App.address("redis")), timeouts.build());
          }
        };
    factory.setUsePool(true);
    factory.afterPropertiesSet();
    return factory;
  }

  private static void pause(Throwable failure) {
    App.log(failure);
    App.attempt(() -> Thread.sleep(200));
  }
}
