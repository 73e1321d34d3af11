package dev.ordeal.harness.client.http;

import dev.ordeal.harness.client.ErrorCodes;
import dev.ordeal.harness.client.RpcException;
import dev.ordeal.harness.client.internal.ThrownText;
import dev.ordeal.harness.internal.interpreter.ClientContractException;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.Op;
import java.util.HashSet;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** Logs in to each server on first use, and again when it rejects the credentials. Thread-safe. */
final class Login {
  private static final int UNAUTHORIZED = 401;
  private static final Set<Integer> EXPIRED = Set.of(UNAUTHORIZED, 403, 302, 303);

  /** Sends a request once. */
  interface Sender {
    Attempt send(Credentials credentials) throws InterruptedException;
  }

  /** The lock lets one client log in for all. */
  private record Slot(Lock lock, AtomicReference<@Nullable Credentials> credentials) {}

  private final Http.Request request;
  private final Set<Integer> expired = new HashSet<>(EXPIRED);
  private final Map<String, Slot> servers = new ConcurrentHashMap<>();

  Login(Http.Request request, int... statuses) {
    this.request = Objects.requireNonNull(request, "request");
    expired.addAll(new Statuses(Map.of()).fail(statuses).known().keySet());
  }

  private Slot slot(HttpSession session) {
    return servers.computeIfAbsent(
        session.server(), any -> new Slot(new ReentrantLock(), new AtomicReference<>()));
  }

  void discard(HttpSession session) {
    slot(session).credentials.set(null);
  }

  /** Sends a request. It is repeated after a new login only if it cannot have taken effect. */
  Attempt send(HttpSession session, boolean isReadOnly, Sender sender) throws InterruptedException {
    Slot slot = slot(session);
    for (boolean mayRepeat = slot.credentials.get() != null; ; mayRepeat = false) {
      Credentials used;
      Attempt attempt;
      try {
        used = credentials(slot, session);
        attempt = sender.send(used);
      } catch (RpcException failure) {
        // The status 404 of a login must not count as missing data.
        return failed(failure.code() / 100 == 4 ? UNAUTHORIZED : failure.code(), failure);
      } catch (NoSuchElementException noToken) {
        discard(session);
        return failed(UNAUTHORIZED, noToken);
      }
      if (attempt.response().filter(used::isRedirectToLogin).isPresent()) {
        attempt =
            new Attempt(
                Op.Type.FAIL,
                Optional.empty(),
                UNAUTHORIZED,
                attempt.code() + ", redirected to the login");
      }
      if (attempt.type() == Op.Type.OK || !expired.contains(attempt.code())) {
        return attempt;
      }
      slot.credentials.compareAndSet(used, null);
      if (!mayRepeat || !(isReadOnly || attempt.isDefinite())) {
        return attempt;
      }
    }
  }

  private static Attempt failed(int code, Exception cause) {
    return new Attempt(
        Op.Type.FAIL, Optional.empty(), code, "the login failed: " + cause.getMessage());
  }

  private Credentials credentials(Slot slot, HttpSession session)
      throws RpcException, InterruptedException {
    if (!slot.lock.tryLock(session.timeout().toNanos(), TimeUnit.NANOSECONDS)) {
      throw new RpcException(
          true, ErrorCodes.TIMEOUT, FailureCause.NOT_SENT, "it got no response in time");
    }
    try {
      Credentials current = slot.credentials.get();
      if (current == null) {
        current = logIn(session);
        slot.credentials.set(current);
      }
      return current;
    } finally {
      slot.lock.unlock();
    }
  }

  private Credentials logIn(HttpSession session) throws RpcException, InterruptedException {
    var fresh = new Credentials();
    try {
      HttpCall call = request.create(session.loggingIn(fresh)).ok(302, 303).fail(404, 410);
      fresh.grant(call.path(), call.send());
      return fresh;
    } catch (RpcException | InterruptedException | ClientContractException passed) {
      throw passed;
    } catch (Exception thrown) {
      throw new RpcException(true, ErrorCodes.CRASH, FailureCause.NOT_SENT, ThrownText.of(thrown));
    }
  }
}
