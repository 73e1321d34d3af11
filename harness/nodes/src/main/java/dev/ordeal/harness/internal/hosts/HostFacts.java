package dev.ordeal.harness.internal.hosts;

/**
 * What a host reports about itself.
 *
 * @param client the address from which it sees the SSH connection come
 * @param server its own address in that connection
 * @param addresses all its IP addresses, separated by spaces
 * @param machine its processor architecture, as {@code uname} prints it
 * @param firewall the path of the program that changes its firewall, or an empty string
 * @param firewallErrors why it has no such program
 * @param root the run's folder
 */
record HostFacts(
    String client,
    String server,
    String addresses,
    String machine,
    String firewall,
    String firewallErrors,
    String root) {
  /** Prints the facts, one on each line. */
  static final String QUERY =
      """
      read -r client _ server _ <<<"$SSH_CONNECTION"
      errors=$(tail -n 4 "$root/firewall-errors")
      printf '=%s\\n' "${client%[%]*}" "$server" "$(addresses | tr '\\n' ' ')" "$(uname -m)" \\
        "$(<"$root/firewall")" "${errors//$'\\n'/; }" "$root"
      """;

  static HostFacts parse(String output) {
    var lines =
        output.lines().filter(one -> one.startsWith("=")).map(one -> one.substring(1)).toList();
    if (lines.size() != HostFacts.class.getRecordComponents().length) {
      throw new IllegalStateException("its shell has printed: " + output);
    }
    return new HostFacts(
        lines.get(0),
        lines.get(1),
        lines.get(2),
        lines.get(3),
        lines.get(4),
        lines.get(5),
        lines.get(6));
  }
}
