package dev.ordeal.nemesis.internal.experiments.steps;

import dev.ordeal.nemesis.internal.experiments.catalogue.SeenRequest;
import java.util.HashSet;
import java.util.Set;

/** What one stack has shown about the requests for which clients wait. This class is mutable. */
final class ClientRequests {
  private final Set<SeenRequest> awaited = new HashSet<>();
  private final Set<SeenRequest> unsuitable = new HashSet<>();
  private final Set<SeenRequest> missed = new HashSet<>();

  /** Returns whether the release of such a request has let an operation end. */
  boolean isAwaited(SeenRequest request) {
    return awaited.contains(request);
  }

  void confirm(SeenRequest request) {
    awaited.add(request);
  }

  /** Returns whether it is still worth trying to hold a request for a shared restart. */
  boolean isSuitable(SeenRequest request) {
    return !unsuitable.contains(request);
  }

  /** Records a failed attempt. An awaited request gets another, because a lock may be the cause. */
  void miss(SeenRequest request) {
    if (!isAwaited(request) || !missed.add(request)) {
      unsuitable.add(request);
    }
  }
}
