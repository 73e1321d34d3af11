package dev.ordeal.systems.endpoint;

import dev.ordeal.systems.endpoint.idempotent.CounterServer;
import dev.ordeal.systems.port.NodeProgram;
import dev.ordeal.systems.service.Family;
import dev.ordeal.systems.service.Options;
import java.util.List;
import java.util.function.Supplier;

/**
 * The family of HTTP services, wrapped as node programs. They have no options. Each also has its
 * own main class, {@code CounterServer}, whose arguments are the host and port to listen on, such
 * as {@code 127.0.0.1 8080}.
 */
public final class Endpoints implements Family {

  @Override
  public List<String> names() {
    return List.of("endpoint-naive", "endpoint-idempotent");
  }

  @Override
  public Supplier<NodeProgram> programs(String name, Options options) {
    return switch (name) {
      case "endpoint-naive" -> () -> new HttpNode((lines, journal) -> naive()::serve);
      case "endpoint-idempotent" ->
          () -> new HttpNode((lines, journal) -> new CounterServer(lines, journal)::serve);
      default -> throw new IllegalArgumentException("unknown endpoint system " + name);
    };
  }

  private static dev.ordeal.systems.endpoint.naive.CounterServer naive() {
    return new dev.ordeal.systems.endpoint.naive.CounterServer();
  }
}
