package shop;

import org.testcontainers.containers.GenericContainer;
import org.testcontainers.postgresql.PostgreSQLContainer;
import org.testcontainers.utility.DockerImageName;

/** Creates Testcontainers objects. The variables of {@code compose.yaml} override their images. */
final class Containers {
  private Containers() {}

  static PostgreSQLContainer postgres() {
    var image = image("POSTGRES_IMAGE", "postgres:17").asCompatibleSubstituteFor("postgres");
    return new PostgreSQLContainer(image)
        .withDatabaseName("postgres")
        .withUsername("postgres")
        .withPassword("postgres");
  }

  static GenericContainer<?> redis() {
    return new GenericContainer<>(image("REDIS_IMAGE", "redis:7"))
        .withCommand("redis-server", "--appendonly", "yes", "--protected-mode", "no")
        .withExposedPorts(6379);
  }

  private static DockerImageName image(String variable, String official) {
    return DockerImageName.parse(System.getenv().getOrDefault(variable, official));
  }
}
