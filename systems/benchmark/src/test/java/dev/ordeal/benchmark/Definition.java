package dev.ordeal.benchmark;

import dev.ordeal.harness.Trial;
import java.io.IOException;
import java.nio.file.Path;

/** The whole trial of an application, in one class whose lines the benchmark counts. */
public interface Definition {
  /** Adds the stack, the workload and the set-up. The application is installed in {@code home}. */
  Trial define(Trial trial, Path home) throws IOException;
}
