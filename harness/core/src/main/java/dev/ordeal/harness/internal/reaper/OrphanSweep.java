package dev.ordeal.harness.internal.reaper;

import dev.ordeal.harness.internal.platform.Proc;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Kills the orphaned processes of test JVMs that were killed together with their cleanup process,
 * the {@link Reaper}. The next test JVM recognises the orphans by an environment variable, which
 * child processes inherit. Without this sweep, a paused process would remain forever, because it
 * cannot notice that its standard input was closed.
 *
 * <p>The sweep reads {@code /proc}, and does nothing on systems that lack it.
 */
public final class OrphanSweep {
  private static final System.Logger LOG = System.getLogger(OrphanSweep.class.getName());
  private static final String OWNER = "ORDEAL_OWNER";
  private static final Path PROC = Proc.LOCAL.root();
  private static final AtomicBoolean SWEPT = new AtomicBoolean();

  private OrphanSweep() {}

  /** Marks the processes started with this environment as owned by this JVM. */
  public static void mark(Map<String, String> environment) {
    environment.put(OWNER, Ownership.ofThisJvm().toString());
  }

  /** Sweeps on the first call in this JVM. Later orphans are left to later JVMs. */
  public static void sweepOnce() {
    if (SWEPT.compareAndSet(false, true)) {
      sweep();
    }
  }

  /** Kills every marked process whose owner has ended, and returns those processes. */
  public static List<ProcessIdentity> sweep() {
    var ended = new ArrayList<ProcessIdentity>();
    try (var all = Files.newDirectoryStream(PROC, "[0-9]*")) {
      for (Path process : all) {
        long pid = Long.parseLong(process.getFileName().toString());
        var owner = Proc.LOCAL.variable(pid, OWNER).map(Ownership::parse);
        if (owner.filter(Ownership::ownerIsGone).isPresent()) {
          end(pid).ifPresent(ended::add);
        }
      }
    } catch (IOException noLinux) {
      LOG.log(Level.DEBUG, "cannot list /proc, so orphaned processes are not cleaned up", noLinux);
    }
    return List.copyOf(ended);
  }

  private static Optional<ProcessIdentity> end(long pid) {
    var identity = ProcessIdentity.of(pid);
    identity
        .flatMap(ProcessIdentity::handle)
        .ifPresent(handle -> {
          LOG.log(
              Level.INFO,
              "killing an orphan of an earlier test run that was killed: process " + pid);
          handle.destroyForcibly();
        });
    return identity;
  }
}
