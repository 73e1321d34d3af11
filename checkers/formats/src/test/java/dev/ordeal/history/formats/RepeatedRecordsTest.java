package dev.ordeal.history.formats;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.history.History;
import dev.ordeal.history.MalformedHistoryException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.util.BitSet;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Records that differ only in their numbers are read as if each had been parsed and mapped. */
class RepeatedRecordsTest {
  /** Values and further fields, in which each N becomes a number. */
  private static final List<String> ENDINGS =
      List.of(
          "N",
          "nil",
          "[N N]",
          "[N nil]",
          "[N [N N]]",
          "[N N N N N N]",
          "#{N N}",
          "-N",
          "+N",
          "N.5",
          "NM",
          "0xN",
          "{N N}",
          "{:a N}",
          "\"a N \"",
          "[\"a N \" -N]",
          "[:vN N]",
          "[#_ N N]",
          "\"not found\"",
          "N :key N",
          "N :node N",
          "N :shard N",
          "N :error N",
          "N :result N");

  @Test
  void a_line_break_in_each_record_changes_nothing() throws IOException {
    int read = 0;
    for (int seed = 0; seed < 150; seed++) {
      String text = records(new Random(seed * 0x9E3779B97F4A7C15L));
      // A record with a line break has no template.
      Object parsed = outcome(text.replace("{:process", "{\n:process"));
      assertThat(outcome(text.replace("\n", "\n\n"))).as("seed %d", seed).isEqualTo(parsed);
      read += parsed instanceof Imported ? 1 : 0;
    }
    assertThat(read).isBetween(75, 149);
  }

  @Test
  void a_missing_line_of_a_stored_history_is_found_among_repeated_records() throws IOException {
    String text =
        HistoryFormat.JSON_LINES.text(
            History.parse("p0 invoke write 1\np0 ok write 1\n".repeat(100)));
    assertThat(outcome(text.replaceAll(".*\"index\":15[01],.*\n", "")))
        .asString()
        .startsWith("line 151: the index is 152, but should be 150");
  }

  private static Object outcome(String text) throws IOException {
    try {
      return HistoryFormat.readAny(
          new ByteArrayInputStream(text.getBytes(UTF_8)), ImportOptions.standard());
    } catch (MalformedHistoryException e) {
      return String.valueOf(e.getMessage());
    }
  }

  private static String records(Random random) {
    var endings = random.ints(3, 0, ENDINGS.size()).mapToObj(ENDINGS::get).toList();
    String position = List.of("", " :time %d", " :index %d").get(random.nextInt(3));
    boolean hasInvocations = random.nextInt(8) > 0;
    var pending = new BitSet();
    var text = new StringBuilder();
    for (int line = 0; line < 250; line++) {
      int process = random.nextInt(12);
      pending.flip(process);
      String type =
          hasInvocations && pending.get(process)
              ? "invoke"
              : List.of("ok", "ok", "fail", "info").get(random.nextInt(4));
      text.append("{:process " + process + position.formatted(line) + " :type :" + type);
      text.append(process % 2 == 0 ? " :f :read :value " : " :f :write :value ");
      for (char c : endings.get(random.nextInt(endings.size())).toCharArray()) {
        int bits = List.of(1, 2, 10, 63, 64, 67).get(random.nextInt(6));
        text.append(c == 'N' ? new BigInteger(bits, random) : c);
      }
      text.append("}\n");
    }
    return text.toString();
  }
}
