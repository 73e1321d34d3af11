package shop;

import com.zaxxer.hikari.HikariDataSource;
import java.net.URI;
import java.time.Duration;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.jdbc.autoconfigure.DataSourceProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.core.retry.RetryPolicy;
import org.springframework.core.retry.RetryTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;
import redis.clients.jedis.RedisClient;

/** Starts one replica of the shop, and configures its connections. */
@SpringBootApplication(proxyBeanMethods = false)
@EnableScheduling
public class Shop {
  public static void main(String[] arguments) {
    SpringApplication.run(Shop.class, arguments);
  }

  @Bean
  Bug bug(@Value("${shop.bug}") Bug bug) {
    return bug;
  }

  @Bean
  @ConfigurationProperties("spring.datasource.hikari")
  HikariDataSource dataSource(DataSourceProperties properties, Bug bug) {
    var pool = properties.initializeDataSourceBuilder().type(HikariDataSource.class).build();
    if (bug != Bug.NO_SOCKET_TIMEOUT) {
      pool.addDataSourceProperty("socketTimeout", "2");
    }
    return pool;
  }

  /** Returns a pooled client. Its default socket timeout is 2 s. */
  @Bean
  RedisClient redis(@Value("${shop.redis}") URI address) {
    return RedisClient.create(address);
  }

  @Bean
  RetryTemplate retry() {
    var policy = RetryPolicy.builder().maxRetries(2).delay(Duration.ofMillis(100));
    return new RetryTemplate(policy.build());
  }
}
