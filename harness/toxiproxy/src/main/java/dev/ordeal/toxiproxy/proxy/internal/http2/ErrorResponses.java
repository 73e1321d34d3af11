package dev.ordeal.toxiproxy.proxy.internal.http2;

import dev.ordeal.toxiproxy.proxy.internal.http2.Hpack.Field;
import java.util.ArrayList;
import java.util.List;

/**
 * The header fields of injected errors. They have no body, because it would use a part of the
 * client's flow control window that the server believes to be free.
 */
public final class ErrorResponses {
  private static final String MESSAGE = "injected by Ordeal";

  private ErrorResponses() {}

  /** Returns an HTTP response. */
  public static List<Field> http(int status) {
    var fields = new ArrayList<Field>();
    fields.add(new Field(":status", Integer.toString(status)));
    fields.add(new Field("content-length", "0"));
    fields.add(new Field("ordeal-error", MESSAGE));
    if (status == 429) {
      fields.add(new Field("retry-after", "1"));
    }
    return fields;
  }

  /**
   * Returns the end of a gRPC call.
   *
   * @param hasBegun whether the client has received the head of a response
   */
  public static List<Field> grpc(int status, boolean hasBegun) {
    var fields = new ArrayList<Field>();
    if (!hasBegun) {
      fields.add(new Field(":status", "200"));
      fields.add(new Field("content-type", "application/grpc"));
    }
    fields.add(new Field("grpc-status", Integer.toString(grpcCode(status))));
    fields.add(new Field("grpc-message", MESSAGE));
    return fields;
  }

  /** Follows the mapping of {@code google.rpc.Code}. */
  private static int grpcCode(int status) {
    return switch (status) {
      case 400 -> 3; // INVALID_ARGUMENT
      case 401 -> 16; // UNAUTHENTICATED
      case 403 -> 7; // PERMISSION_DENIED
      case 404 -> 5; // NOT_FOUND
      case 409 -> 10; // ABORTED
      case 429 -> 8; // RESOURCE_EXHAUSTED
      case 499 -> 1; // CANCELLED
      case 500 -> 13; // INTERNAL
      case 501 -> 12; // UNIMPLEMENTED
      case 502, 503 -> 14; // UNAVAILABLE
      case 504 -> 4; // DEADLINE_EXCEEDED
      default -> 2; // UNKNOWN
    };
  }
}
