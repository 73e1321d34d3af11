package dev.ordeal.harness.internal.jvm;

import dev.ordeal.harness.internal.supervision.JvmThreads;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The threads of an application in the test's JVM: all that are not Ordeal's. They may include
 * those of other tests, so their dump lacks {@link JvmThreads#LAST_LINE}, without which it proves
 * no hang.
 */
public final class OwnThreads {
  private static final Pattern ORDEAL_THREAD = Pattern.compile("ordeal-|toxiproxy");
  private static final Pattern ORDEAL_CLASS =
      Pattern.compile("dev\\.ordeal\\.(?:toxiproxy|harness\\.(?:internal|interpreter))\\.");

  private OwnThreads() {}

  /** Returns the current threads. */
  public static JvmThreads now() {
    var names = stacks().stream().map(one -> one.getKey().getName()).toList();
    return new JvmThreads(names, OwnThreads::dump);
  }

  private static List<Map.Entry<Thread, StackTraceElement[]>> stacks() {
    return Thread.getAllStackTraces().entrySet().stream()
        .filter(one -> !ORDEAL_THREAD.matcher(one.getKey().getName()).lookingAt())
        .filter(one -> Arrays.stream(one.getValue()).noneMatch(OwnThreads::isOfOrdeal))
        .sorted(Comparator.comparing(one -> one.getKey().getName()))
        .toList();
  }

  private static boolean isOfOrdeal(StackTraceElement frame) {
    return ORDEAL_CLASS.matcher(frame.getClassName()).lookingAt();
  }

  private static String dump() {
    var text = new StringBuilder("Thread dump of the test's JVM, without Ordeal's threads\n");
    for (var stack : stacks()) {
      Thread thread = stack.getKey();
      text.append(
          "\n\"" + thread.getName() + "\"\n   java.lang.Thread.State: " + thread.getState() + "\n");
      for (StackTraceElement frame : stack.getValue()) {
        // HotSpot begins a frame with its class, not with its loader and module.
        var plain =
            new StackTraceElement(
                frame.getClassName(),
                frame.getMethodName(),
                frame.getFileName(),
                frame.getLineNumber());
        text.append("\tat ").append(plain).append('\n');
      }
    }
    return text.toString();
  }
}
