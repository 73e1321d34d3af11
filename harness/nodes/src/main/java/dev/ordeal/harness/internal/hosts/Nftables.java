package dev.ordeal.harness.internal.hosts;

import dev.ordeal.harness.internal.packets.Shell;
import java.util.List;
import java.util.regex.Pattern;

/** Keeps the chains of a run in a table of its own, and changes each atomically. */
record Nftables(HostConnection host) implements Firewall {
  private static final Pattern COUNTER = Pattern.compile("counter packets (\\d+)");

  private String name(String chain) {
    return "inet ordeal_" + host.token() + " " + chain;
  }

  @Override
  public void replace(String chain, List<Rule> old, List<Rule> rules) {
    var commands = new StringBuilder("flush chain " + name(chain) + "\n");
    rules.forEach(rule -> commands.append("add rule " + name(chain) + " " + text(rule) + "\n"));
    host.require("change the firewall", "firewall -f - <<<" + Shell.quote(commands.toString()));
  }

  private static String text(Rule rule) {
    String action =
        switch (rule.action()) {
          case DROP -> "drop";
          case REFUSE -> rule.isTcp() ? "tcp flags & rst == 0 reject with tcp reset" : "reject";
          case COUNT_CONNECTIONS -> "tcp flags & (syn | ack) == syn counter";
          case COUNT_DATA -> rule.isTcp() ? "tcp flags & psh == psh counter" : "counter";
        };
    String source = rule.hasSource() ? "ip saddr " + rule.source() : "";
    return "%s %s %s { %s } %s"
        .formatted(source, rule.protocol(), rule.side(), rule.portList(), action);
  }

  @Override
  public List<Rule> matched(String chain, List<Rule> rules) {
    return Firewall.counted(
        rules, COUNTER, host.require("read the firewall", "firewall list chain " + name(chain)));
  }
}
