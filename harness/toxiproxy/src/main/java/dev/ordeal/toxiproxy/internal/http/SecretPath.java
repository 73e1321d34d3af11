package dev.ordeal.toxiproxy.internal.http;

import dev.ordeal.toxiproxy.internal.access.Secret;
import java.util.function.Function;

/**
 * Passes on only the requests whose first path segment begins with a {@link Secret}, without that
 * segment. The secret is in the path because a Toxiproxy client cannot send credentials.
 */
record SecretPath(String digest, Function<Request, Response> next)
    implements Function<Request, Response> {
  @Override
  public Response apply(Request request) {
    var path = request.path();
    int end = path.indexOf('/', 1);
    if (end <= Secret.LENGTH || !Secret.matches(path.substring(1, 1 + Secret.LENGTH), digest)) {
      return Response.plain(403, "only the trial that started this server can control it");
    }
    return next.apply(
        new Request(
            request.method(),
            path.substring(end),
            request.query(),
            request.headers(),
            request.body(),
            request.keepAlive()));
  }
}
