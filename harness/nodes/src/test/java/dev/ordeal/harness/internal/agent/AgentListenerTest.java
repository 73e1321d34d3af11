package dev.ordeal.harness.internal.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.Protocol;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the loopback port, which a path that is too long for a Unix socket forces on any system.
 */
@Timeout(120)
class AgentListenerTest {
  @TempDir private Path folder;

  private static Socket connect(Path agent) throws IOException {
    return new Socket(
        Protocol.LOOPBACK, Integer.parseInt(Files.readString(agent.resolve(Protocol.PORT))));
  }

  @Test
  void only_a_peer_with_the_secret_is_served_and_others_do_not_disturb_it() throws IOException {
    var files = new AgentFiles();
    Path own = Files.move(files.newFolder(), folder.resolve("x".repeat(110)));
    files.delete();
    var agent = new NodeAgent("n1", own, (link, message) -> {});
    long day = Duration.ofDays(1).toMillis();
    agent.add(Protocol.CLOCK, Protocol.CLOCK, day * 1_000_000, 0, 1);
    try (var silent = connect(own);
        var wrong = connect(own);
        var jvm = new AgentProcess(Optional.of(own), folder)) {
      assertThat(jvm.receive()).isEqualTo(AgentLoad.READY);
      assertThat(agent.listensOn(wrong.getPort())).isTrue();
      byte[] guess = Files.readAllBytes(own.resolve(Protocol.SECRET));
      guess[guess.length - 1]++;
      wrong.getOutputStream().write(guess);
      assertThat(wrong.getInputStream().read()).isEqualTo(-1);

      long earliest = System.currentTimeMillis() + day;
      assertThat(Long.parseLong(jvm.send("time"))).isGreaterThanOrEqualTo(earliest);
      assertThat(agent.starts()).isOne();
      agent.close();
      assertThat(silent.getInputStream().read()).isEqualTo(-1);
    } finally {
      agent.close();
    }
  }
}
