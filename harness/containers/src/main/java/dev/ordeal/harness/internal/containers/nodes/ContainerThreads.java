package dev.ordeal.harness.internal.containers.nodes;

import dev.ordeal.harness.internal.platform.Proc;
import dev.ordeal.harness.internal.supervision.JvmThreads;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Finds the JVM in a container through the engine, so that it needs neither root nor the tools of a
 * JDK. The image needs a shell only if the JVM is not the container's main process.
 */
final class ContainerThreads {
  /** Makes {@code ps} list each thread with its process, caught signals and name. */
  private static final String PS = "-eLopid,caught,comm";

  /** Process ids differ inside the container, so this repeats {@link JvmThreads#isDumpable}. */
  private static final String QUIT =
      ("for p in %s; do grep -qsx '%s' $p/task/*/comm && grep -qs '^SigCgt:.*%s$' $p/status"
              + " && kill -QUIT ${p##*/} && exit 0; done; exit 1")
          .formatted(Proc.inContainer("[0-9]*"), JvmThreads.VM_THREAD, JvmThreads.QUIT_DIGIT);

  private ContainerThreads() {}

  static Optional<JvmThreads> of(NodeContainer container, Path log) {
    Optional<Long> main = container.activePid();
    if (main.isEmpty()) {
      return Optional.empty();
    }
    var engine = container.engine();
    var top = engine.client().topContainerCmd(container.id()).withPsArgs(PS);
    String[][] rows = engine.call("listing threads", () -> top.exec().getProcesses());
    for (String[] row : rows) {
      if (JvmThreads.isDumpable(List.of(row[2]), row[1])) {
        List<String> names =
            Arrays.stream(rows).filter(one -> one[0].equals(row[0])).map(one -> one[2]).toList();
        boolean isMain = row[0].equals(main.get().toString());
        return Optional.of(JvmThreads.signalled(names, () -> quit(container, isMain), log));
      }
    }
    return Optional.empty();
  }

  private static void quit(NodeContainer container, boolean isMain) {
    if (isMain) {
      var engine = container.engine();
      engine.call(
          "requesting a thread dump",
          () -> {
            engine.client().killContainerCmd(container.id()).withSignal("QUIT").exec();
            return true;
          });
    } else if (container.tryExec("sh", "-c", QUIT).isEmpty()) {
      throw new IllegalStateException(
          "the JVM is not the container's main process, and sh and grep could not signal it");
    }
  }
}
