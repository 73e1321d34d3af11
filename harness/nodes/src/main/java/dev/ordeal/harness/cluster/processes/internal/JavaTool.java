package dev.ordeal.harness.cluster.processes.internal;

import dev.ordeal.harness.internal.classpath.HelperJvm;
import dev.ordeal.harness.internal.reaper.ReaperHandle;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Runs a JVM that fills a cache folder, and that does not outlive this one. */
final class JavaTool {
  /** The variables that add JVM options. */
  static final List<String> VARIABLES = List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS");

  private static final int TIMEOUT_MINUTES = 5;

  private JavaTool() {}

  /** Runs {@code java} in a folder, and throws an {@code IOException} unless it succeeds. */
  static void run(Path folder, List<String> arguments) throws IOException, InterruptedException {
    var builder =
        new ProcessBuilder(Stream.concat(Stream.of(HelperJvm.JAVA), arguments.stream()).toList())
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD);
    builder
        .environment()
        .keySet()
        .removeIf(name -> VARIABLES.contains(name) || name.equals("CLASSPATH"));
    Process process = builder.start();
    ReaperHandle.shared().watch(process.toHandle());
    try {
      if (!process.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES) || process.exitValue() != 0) {
        throw new IOException(builder.command() + " has failed");
      }
    } finally {
      process.destroyForcibly();
      ReaperHandle.shared().forget(process.toHandle());
    }
  }
}
