package dev.ordeal.toxiproxy.proxy.internal.requests;

import dev.ordeal.toxiproxy.proxy.internal.requests.Call.Role;
import dev.ordeal.toxiproxy.proxy.internal.requests.Call.Wait;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Names the requests of HTTP and gRPC. */
public final class HttpCalls {
  private static final Set<String> READS = Set.of("GET", "HEAD", "OPTIONS");
  private static final Pattern TARGET = Pattern.compile("(?s)(?:\\w+://[^/]*)?([^?#;]*)(.*)");
  private static final Pattern HEALTH = Pattern.compile("/(?:healthz?|ping|readyz?|livez)$");
  private static final Pattern LONG_POLL = Pattern.compile("[?&](?:watch|wait|follow)=(?!false)");
  private static final Pattern PARAMETER = Pattern.compile("(?<=[?&])[A-Za-z_]++");
  private static final Pattern READING_METHOD =
      Pattern.compile("(?:Get|List|Range|Find|Search|Watch)(?![a-z]|.*(?:Or|And)[A-Z])");

  private HttpCalls() {}

  /** Returns the request that a valid start line of HTTP/1.1 begins. */
  public static Call ofLine(String line) {
    String[] words = line.split(" ", 3);
    return of(words[0], words[1], Wait.EXCLUSIVE);
  }

  /** Returns a request such as {@code POST /charges/N}. */
  public static Call of(String method, String target, Wait waiting) {
    var parts = TARGET.matcher(target);
    String path = parts.matches() ? Subjects.ofKey(parts.group(1)) : "";
    Role role =
        !READS.contains(method)
            ? Role.COMMIT
            : HEALTH.matcher(path).find() ? Role.UPKEEP : Role.READ;
    boolean blocks = role == Role.READ && LONG_POLL.matcher(target).find();
    return new Call(
        Subjects.ofIdentifier(method),
        path,
        role,
        blocks ? Wait.BLOCKING : waiting,
        PARAMETER.matcher(target).results().map(MatchResult::group).sorted().toList(),
        List.of(),
        "");
  }

  /** Returns a call such as {@code Payments/Charge}. */
  public static Call ofGrpc(String path) {
    int slash = path.lastIndexOf('/');
    String qualified = path.substring(0, Math.max(0, slash)).replace('/', '.');
    String service = Subjects.ofIdentifier(qualified.substring(qualified.lastIndexOf('.') + 1));
    String method = Subjects.ofIdentifier(path.substring(slash + 1));
    Role role =
        service.equals("Health") || method.endsWith("KeepAlive")
            ? Role.UPKEEP
            : READING_METHOD.matcher(method).lookingAt() ? Role.READ : Role.COMMIT;
    return new Call(service + "/" + method, role, Wait.SHARED);
  }
}
