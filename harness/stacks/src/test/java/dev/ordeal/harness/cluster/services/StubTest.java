package dev.ordeal.harness.cluster.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.internal.capabilities.Isolation;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the stubs that each stack creates for itself. */
class StubTest {
  @TempDir private Path folder;

  private static ServerSocket listen() throws IOException {
    return new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  }

  private static Service pay(Callable<ServerSocket> factory) {
    return Service.stub("pay", factory, ServerSocket::getLocalSocketAddress);
  }

  private static ServerSocket stubOf(Cluster cluster) {
    return cluster.nodes().get(0).stub("pay", ServerSocket.class);
  }

  @Test
  void each_stack_has_its_own_stub_and_closes_it() throws IOException {
    var stack = Stack.of(pay(StubTest::listen));
    try (var one = Callers.open(stack, folder.resolve("one"))) {
      ServerSocket second;
      try (var other = Callers.open(stack, folder.resolve("other"))) {
        second = stubOf(other);
        assertThat(second).isNotSameAs(stubOf(one));
        assertThat(other.nodes().get(0).direct("pay").port()).isEqualTo(second.getLocalPort());
        assertThat(other.capability(Isolation.class).orElseThrow().obstacle()).isEmpty();
      }
      assertThat(second.isClosed()).isTrue();
      assertThat(stubOf(one).isClosed()).isFalse();
    }
  }

  @Test
  void a_stack_that_cannot_start_closes_its_stub() {
    var created = new ArrayList<ServerSocket>();
    Callable<ServerSocket> factory =
        () -> {
          created.add(listen());
          return created.get(0);
        };
    var stack = Stack.of(Service.stub("pay", factory, stub -> "nowhere"));

    assertThatThrownBy(() -> Callers.open(stack, folder)).hasMessageContaining("'nowhere'");
    assertThat(created).singleElement().matches(ServerSocket::isClosed);
  }

  @Test
  void a_factory_must_return_a_new_stub() throws IOException {
    try (var shared = listen()) {
      var stack = Stack.of(pay(() -> shared));
      try (var one = Callers.open(stack, folder.resolve("one"))) {
        assertThatThrownBy(() -> Callers.open(stack, folder.resolve("other")))
            .isInstanceOf(SetupFailure.class)
            .hasMessageContaining("the same one twice");
        assertThat(stubOf(one).isClosed()).isFalse();
      }
    }
  }

  @Test
  void mistakes_are_named() throws IOException {
    Callable<ServerSocket> broken =
        () -> {
          throw new IOException("no port");
        };
    assertThatThrownBy(() -> Callers.open(Stack.of(pay(broken)), folder))
        .isInstanceOf(SetupFailure.class)
        .hasMessageContainingAll("cannot create the stub pay", "no port");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> FaultLink.between("app", pay(StubTest::listen)))
        .withMessageContaining("Service.running");
    try (var server = listen()) {
      var mail = Service.running("mail", server::getLocalSocketAddress);
      try (var cluster = Callers.open(Stack.of(pay(StubTest::listen), mail), folder)) {
        var node = cluster.nodes().get(0);
        assertThatIllegalArgumentException()
            .isThrownBy(() -> node.stub("pay", String.class))
            .withMessage("the stub pay is a java.net.ServerSocket, not a java.lang.String");
        assertThatIllegalArgumentException()
            .isThrownBy(() -> node.stub("mail", ServerSocket.class))
            .withMessageContaining("mail is not a stub");
      }
    }
  }
}
