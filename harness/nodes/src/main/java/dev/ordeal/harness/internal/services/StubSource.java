package dev.ordeal.harness.internal.services;

import dev.ordeal.harness.cluster.SetupFailure;
import java.lang.ref.WeakReference;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Stands for the address of a service that each cluster creates for itself in the test's JVM.
 *
 * @param <T> the class of the stubs
 */
public final class StubSource<T> implements Supplier<String> {
  /** The stub of one cluster, and the supplier of its current address. */
  public record Stub(String name, Object instance, Supplier<String> address) {
    /** Closes the instance, if it can be closed. */
    public void close() {
      try {
        if (instance instanceof AutoCloseable closeable) {
          closeable.close();
        }
      } catch (Exception failure) {
        if (failure instanceof InterruptedException) {
          Thread.currentThread().interrupt();
        }
        throw new IllegalStateException("cannot close the stub " + name + ": " + failure, failure);
      }
    }
  }

  private final String name;
  private final Callable<? extends T> factory;
  private final Function<? super T, String> address;
  private final AtomicReference<WeakReference<Object>> latest =
      new AtomicReference<>(new WeakReference<>(this));

  public StubSource(
      String name, Callable<? extends T> factory, Function<? super T, String> address) {
    this.name = name;
    this.factory = factory;
    this.address = address;
  }

  /**
   * Creates the stub of a cluster.
   *
   * @throws SetupFailure if the factory throws, or returns no new object
   */
  @SuppressWarnings("ReferenceEquality")
  public Stub create() {
    T stub;
    try {
      stub = factory.call();
    } catch (Exception failure) {
      if (failure instanceof InterruptedException) {
        Thread.currentThread().interrupt();
      }
      throw new SetupFailure("cannot create the stub " + name + ": " + failure, failure);
    }
    // A shared stub would show one stack the effects of another, and be closed while it is in use.
    if (stub == null || latest.getAndSet(new WeakReference<>(stub)).get() == stub) {
      throw new SetupFailure(
          ("the factory of the stub %s must return a new object for each stack, but returned %s:"
                  + " pass a constructor, or use Service.running for a stub that stacks share")
              .formatted(name, stub == null ? "null" : "the same one twice"));
    }
    return new Stub(name, stub, () -> address.apply(stub));
  }

  /** Throws, because only a {@link Stub} has an address. */
  @Override
  public String get() {
    throw new IllegalStateException(name + " exists only within a stack: use Service.running");
  }
}
