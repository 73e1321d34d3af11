package dev.ordeal.toxiproxy.proxy.internal.requests;

import java.util.List;

/**
 * A request, without its values.
 *
 * @param subject its table, key or path; may be empty
 * @param parameters the names in its query, which are no part of its name
 * @param tables the SQL tables to which it writes, in lower case
 * @param previousWrite the name of the latest earlier write of its transaction; may be empty
 */
public record Call(
    String verb,
    String subject,
    Role role,
    Wait waiting,
    List<String> parameters,
    List<String> tables,
    String previousWrite) {
  /** The name of the requests of an unknown protocol. */
  static final String ANY = "any request";

  /** Ends a name in place of free text. */
  static final String REST = "X";

  /** Begins the name of an SQL commit, which continues with the writes of its transaction. */
  static final String COMMIT = "COMMIT after ";

  /** What a request does. Of two requests with one name, the later constant describes both. */
  public enum Role {
    HANDSHAKE,
    UPKEEP,
    READ,
    WRITE,
    COMMIT,
    OPAQUE
  }

  /** How a client waits for the response. */
  public enum Wait {
    /** There is no response. */
    NONE,
    /** The server may delay the response without limit. */
    BLOCKING,
    /** The connection is useless until the response arrives. */
    EXCLUSIVE,
    /** The client may give up on the response, and keep the connection. */
    SHARED,
    /** There may be no response. */
    UNKNOWN
  }

  public Call(String verb, String subject, Role role, Wait waiting) {
    this(verb, subject, role, waiting, List.of(), List.of(), "");
  }

  public Call(String verb, Role role, Wait waiting) {
    this(verb, "", role, waiting);
  }

  Call writing(List<String> written) {
    return new Call(verb, subject, role, waiting, parameters, written, previousWrite);
  }

  Call after(String write) {
    return new Call(verb, subject, role, waiting, parameters, tables, write);
  }

  public String name() {
    return subject.isEmpty() ? verb : verb + " " + subject;
  }

  /** Returns whether a name from a {@link CallTable}, also of another run, stands for this. */
  public boolean hasName(String wanted) {
    return standsFor(wanted, name()) || (wanted.equals(ANY) && role != Role.HANDSHAKE);
  }

  static boolean standsFor(String wanted, String name) {
    int prefix = wanted.length() - REST.length();
    return wanted.equals(name)
        || (prefix > 0
            && wanted.endsWith(REST)
            && Subjects.isSeparator(wanted.charAt(prefix - 1))
            && name.regionMatches(0, wanted, 0, prefix));
  }

  /** Returns whether a client may expect a prompt response. */
  public boolean mayHang() {
    return waiting != Wait.NONE && waiting != Wait.BLOCKING;
  }
}
