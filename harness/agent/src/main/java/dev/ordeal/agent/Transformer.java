package dev.ordeal.agent;

import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.security.ProtectionDomain;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** Decides which classes get which hooks, and reports the classes that could not be changed. */
final class Transformer implements ClassFileTransformer {

  /** The classes of the JDK that read the wall clock for the application. */
  private static final Set<String> CLOCKS =
      Set.of(
          Rewriter.CLOCK,
          "java/time/Clock$SystemClock",
          "java/time/Clock$SystemInstantSource",
          "java/util/Date",
          "java/util/GregorianCalendar",
          "java/util/Timer",
          "java/util/TimerThread",
          "sun/util/locale/provider/CalendarProviderImpl");

  private final Instrumentation instrumentation;
  private final Points points;
  private final Link link;
  private final Map<String, List<Rewriter.Entry>> hooked = new ConcurrentHashMap<>();
  private final Set<String> methods = new HashSet<>();

  private volatile boolean hasPoints;
  private volatile boolean hasClock;
  private boolean isInstalled;

  Transformer(Instrumentation instrumentation, Points points, Link link) {
    this.instrumentation = instrumentation;
    this.link = link;
    this.points = points;
  }

  void install(boolean withPoints, boolean withClock) {
    hasPoints = withPoints;
    hasClock = withClock;
    if (withPoints) {
      for (List<HookedMethod> some : List.of(HookedMethod.OF_JDK, HookedMethod.OPTIONAL)) {
        for (HookedMethod method : some) {
          add(method);
        }
      }
    }
    var owners = new HashSet<>(hooked.keySet());
    owners.addAll(withClock ? CLOCKS : Set.of());
    // The first class that is transformed must not be one that transforming needs.
    Rewriter.load();
    instrumentation.addTransformer(this, true);
    isInstalled = true;
    retransform(owners);
  }

  /** Hooks a method of the application, whether its class has been loaded or not. */
  void addMethod(String name) {
    if (methods.add(name)) {
      var method = HookedMethod.named(name);
      add(method);
      if (isInstalled) {
        retransform(Set.of(method.owner()));
      }
    }
  }

  private void add(HookedMethod method) {
    hooked.putIfAbsent(method.owner(), new CopyOnWriteArrayList<>());
    hooked
        .getOrDefault(method.owner(), List.of())
        .add(new Rewriter.Entry(method, points.register(method)));
  }

  private void retransform(Set<String> owners) {
    var loaded = new HashSet<Class<?>>();
    for (Class<?> type : instrumentation.getAllLoadedClasses()) {
      if (owners.contains(type.getName().replace('.', '/'))) {
        loaded.add(type);
      }
    }
    try {
      if (!loaded.isEmpty()) {
        instrumentation.retransformClasses(loaded.toArray(new Class<?>[0]));
      }
    } catch (UnmodifiableClassException | LinkageError | UnsupportedOperationException failure) {
      link.send(Protocol.BROKEN, loaded + " (" + failure + ")");
    }
  }

  @Override
  public byte @Nullable [] transform(
      @Nullable ClassLoader loader,
      @Nullable String name,
      @Nullable Class<?> redefined,
      @Nullable ProtectionDomain domain,
      byte[] bytes) {
    if (name == null || loader == Transformer.class.getClassLoader()) {
      return null;
    }
    boolean isOfJdk = loader == null || loader == ClassLoader.getPlatformClassLoader();
    var entries = hooked.getOrDefault(HookedMethod.unshaded(name), List.of());
    boolean mayCall = hasPoints && !isOfJdk;
    boolean mayBeLaunched = mayCall && loader != ClassLoader.getSystemClassLoader();
    boolean mayReadClock = hasClock && (!isOfJdk || CLOCKS.contains(name));
    try {
      return entries.isEmpty() && !mayCall && !mayReadClock
          ? null
          : Rewriter.rewrite(bytes, entries, mayCall, mayReadClock, mayBeLaunched);
    } catch (RuntimeException | LinkageError failure) {
      // The JVM would ignore the exception.
      link.send(Protocol.BROKEN, name + " (" + failure + ")");
      return null;
    }
  }
}
