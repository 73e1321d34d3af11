package dev.ordeal.nemesis.internal.faults;

import dev.ordeal.nemesis.internal.injection.FaultKind;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The registry of built-in fault kinds. To add a kind, declare it in the class for related faults,
 * such as {@code DiskFaults}, and add it to the {@code KINDS} of that class. Only a new class is
 * listed here. The kind is then available in plan text and to the nemesis, and {@code SabotageTest}
 * tests it automatically.
 */
public final class FaultKinds {
  /** All kinds, in the order in which error messages list them. */
  public static final List<FaultKind> ALL =
      Stream.of(
              LinkFaults.KINDS,
              ConnectionFaults.KINDS,
              FailoverFault.KINDS,
              MessageFaults.KINDS,
              ProcessFaults.KINDS,
              RestartFaults.KINDS,
              Deployment.KINDS,
              PowerFaults.KINDS,
              LostDisks.KINDS,
              FileFaults.KINDS,
              DiskFaults.KINDS,
              StarvationFaults.KINDS,
              JvmFaults.KINDS,
              CallFaults.KINDS,
              ClockFaults.KINDS,
              MembershipFaults.KINDS)
          .flatMap(List::stream)
          .toList();

  private static final Map<String, FaultKind> BY_NAME = byName();

  private FaultKinds() {}

  private static Map<String, FaultKind> byName() {
    var byName = new LinkedHashMap<String, FaultKind>();
    ALL.forEach(kind -> byName.put(kind.name(), kind));
    return Collections.unmodifiableMap(byName);
  }

  /** Returns the built-in or custom kind with this name, if there is one. */
  public static Optional<FaultKind> find(String name) {
    return name.startsWith(CustomMechanism.PREFIX)
        ? Optional.of(CustomMechanism.kind(name.substring(CustomMechanism.PREFIX.length())))
        : Optional.ofNullable(BY_NAME.get(name));
  }

  /** Returns the names of the built-in kinds, in order. */
  public static Set<String> names() {
    return BY_NAME.keySet();
  }
}
