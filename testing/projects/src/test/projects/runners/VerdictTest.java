package com.example;

import static java.time.Duration.ofMillis;

import com.sun.net.httpserver.HttpServer;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.harness.junit.Experiments;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.workloads.Actions;
import dev.ordeal.workloads.Effect;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.ExtendWith;

/** The tutorial's form of a trial, on a server in this JVM, which needs almost no CPU time. */
@ExtendWith(OrdealExtension.class)
class VerdictTest {
  private static final AtomicInteger ATTEMPTS = new AtomicInteger();

  /** With {@code -Dshop.mode="ship twice"}, only the first attempt is invalid. */
  @TestFactory
  Stream<DynamicTest> ships_once(Trial trial) throws IOException {
    boolean isBuggy =
        "ship twice".equals(System.getProperty("shop.mode")) && ATTEMPTS.getAndIncrement() == 0;
    var shipments = new CopyOnWriteArrayList<String>();
    var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/orders/",
        exchange -> {
          String id = exchange.getRequestURI().getPath().substring("/orders/".length());
          shipments.addAll(isBuggy ? List.of(id, id) : List.of(id));
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    server.start();
    try {
      return Experiments.of(
          trial
              .on(Stack.of(Service.running("app", server::getAddress)))
              .workload(
                  Actions.of("order", (http, id) -> http.post("/orders/" + id))
                      .eventually(Effect.exactlyOnce(node -> List.copyOf(shipments)))
                      .quietPeriod(ofMillis(100)))
              .concurrency(1)
              .recovery(ofMillis(500))
              .failFast());
    } finally {
      server.stop(0);
    }
  }
}
