package dev.ordeal.harness.internal.hosts;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Changes the chains of a run rule by rule, because sudo may allow {@code iptables} but not {@code
 * iptables-restore}.
 */
record Iptables(HostConnection host) implements Firewall {
  private static final Pattern COUNTER = Pattern.compile("(?m)^ *(\\d+) +\\d+ ");

  private String name(String chain) {
    return "ORDEAL-" + host.token() + "-" + chain;
  }

  /** New rules are appended before the old ones are deleted, which keeps the order of the list. */
  @Override
  public void replace(String chain, List<Rule> old, List<Rule> rules) {
    var commands = new ArrayList<String>();
    if (rules.equals(old)) {
      commands.add("-Z " + name(chain));
    } else if (rules.isEmpty()) {
      commands.add("-F " + name(chain));
    } else {
      rules.forEach(rule -> commands.add("-A " + name(chain) + " " + text(rule)));
      old.forEach(any -> commands.add("-D " + name(chain) + " 1"));
    }
    boolean isIpv4 = Stream.concat(old.stream(), rules.stream()).allMatch(Rule::hasSource);
    String program = isIpv4 ? "firewall -w " : "firewalls -w ";
    host.require(
        "change the firewall",
        commands.stream().map(program::concat).collect(Collectors.joining(" && ")));
  }

  private static String text(Rule rule) {
    String action =
        switch (rule.action()) {
          case DROP -> "-j DROP";
          case REFUSE ->
              rule.isTcp()
                  ? "-m tcp --tcp-flags RST NONE -j REJECT --reject-with tcp-reset"
                  : "-j REJECT";
          case COUNT_CONNECTIONS -> "-m tcp --tcp-flags SYN,ACK SYN";
          case COUNT_DATA -> rule.isTcp() ? "-m tcp --tcp-flags PSH PSH" : "";
        };
    String source = rule.hasSource() ? "-s " + rule.source() : "";
    return "%s -p %s -m multiport --%ss %s %s"
        .formatted(source, rule.protocol(), rule.side(), rule.portList(), action);
  }

  @Override
  public List<Rule> matched(String chain, List<Rule> rules) {
    return Firewall.counted(
        rules, COUNTER, host.require("read the firewall", "firewall -w -nvxL " + name(chain)));
  }
}
