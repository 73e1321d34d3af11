package dev.ordeal.systems;

import java.lang.reflect.Method;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/**
 * A JUnit extension that runs its tests one at a time, even across the JVMs of a build. On a small
 * machine, two clusters of five containers starve each other of CPU and miss planned faults.
 */
public final class WholeMachine implements InvocationInterceptor {
  private static final Path LOCK = Path.of("target", "whole-machine.lock");

  @Override
  public void interceptTestMethod(
      Invocation<Void> test, ReflectiveInvocationContext<Method> method, ExtensionContext context)
      throws Throwable {
    Files.createDirectories(LOCK.getParent());
    try (var file = FileChannel.open(LOCK, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      var _ = file.lock();
      test.proceed();
    }
  }
}
