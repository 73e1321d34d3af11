package dev.ordeal.runner;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.ClientProgram;
import dev.ordeal.harness.client.Outcomes;
import dev.ordeal.harness.cluster.processes.JavaCommand;
import dev.ordeal.harness.cluster.processes.ProcessBackend;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.Targets;
import dev.ordeal.workloads.Locks;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Kills programs that hold a correct lock, which the operating system then releases. */
@Tag("ci")
@ExtendWith(OrdealExtension.class)
class KilledHolderTest {
  /** Serves a file lock. The arguments are the program's address and the file. */
  public static void main(String[] arguments) throws IOException {
    var file = FileChannel.open(Path.of(arguments[1]), CREATE, WRITE);
    var held = new AtomicReference<FileLock>();
    var lock =
        Client.on(
            "acquire",
            op -> {
              FileLock won = held.get() == null ? file.tryLock() : null;
              return won != null && held.compareAndSet(null, won) ? op.ok() : op.fail("held");
            });
    ClientProgram.serve(
        arguments[0],
        lock.on(
            "release",
            op -> {
              FileLock own = held.getAndSet(null);
              if (own == null) {
                return op.fail("not held");
              }
              own.release();
              return op.ok();
            }));
  }

  @Test
  void a_killed_holder_is_no_violation_behind_a_wrapped_connector(
      Trial trial, @TempDir Path folder) {
    var program = JavaCommand.of(KilledHolderTest.class).archived(false);
    var connector = Outcomes.standard().connector(ClientProgram.connector(ofSeconds(60)));

    trial
        .on(ProcessBackend.of(2, program.arguments("${address}", "" + folder.resolve("lock"))))
        .workload(Locks.exclusive(connector))
        .concurrency(2)
        .faults(Fault.kill(Targets.all()).every(ofSeconds(4)).lasting(ofMillis(100)))
        .time(ofSeconds(20))
        .run()
        .assertValid();
  }
}
