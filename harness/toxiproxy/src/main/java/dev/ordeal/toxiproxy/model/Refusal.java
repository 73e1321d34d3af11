package dev.ordeal.toxiproxy.model;

/** Thrown when a request is rejected. It carries the HTTP status and error text of the response. */
public final class Refusal extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final int status;

  /** Creates a rejection with an HTTP status and the text of the {@code error} field. */
  public Refusal(int status, String error) {
    super(error, null, false, false);
    this.status = status;
  }

  /** Returns the rejection of an invalid request (400). */
  public static Refusal badRequest(String error) {
    return new Refusal(400, error);
  }

  /** Returns the rejection of a body that cannot be decoded (400). */
  public static Refusal badBody(String why) {
    return badRequest("bad request body: " + why);
  }

  /** Returns the rejection for a resource that does not exist (404). */
  public static Refusal notFound(String what) {
    return new Refusal(404, what + " not found");
  }

  /** Returns the rejection for a resource that already exists (409). */
  public static Refusal exists(String what) {
    return new Refusal(409, what + " already exists");
  }

  /** Returns the HTTP status. */
  public int status() {
    return status;
  }

  /** Returns the text of the {@code error} field. */
  public String error() {
    return String.valueOf(getMessage());
  }
}
