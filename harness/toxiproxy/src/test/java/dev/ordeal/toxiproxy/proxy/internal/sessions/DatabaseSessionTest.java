package dev.ordeal.toxiproxy.proxy.internal.sessions;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.toxiproxy.internal.model.Passed;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that a demotion does not depend on how TCP splits the data, and survives corrupt data. */
class DatabaseSessionTest {
  private static final int SEEDS = 200;
  private static final String LARGE = "x".repeat(20_000);

  /**
   * The data of a session.
   *
   * @param before the turns before the demotion, of the server and the client alternately
   * @param edited a part of what the server or the client must get afterwards
   */
  record Transcript(List<String> before, String request, String response, String edited) {
    @Override
    public String toString() {
      return edited;
    }
  }

  static List<Transcript> transcripts() {
    String set = "*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$20000\r\n" + LARGE + "\r\n";
    String ready = "Z\0\0\0\5I";
    return List.of(
        new Transcript(
            List.of("", set, "+OK\r\n"),
            set + "*1\r\n$4\r\nPING\r\n",
            "-ERR unknown command 'ORDEAL-READONLY'\r\n$-1\r\n",
            "-READONLY"),
        new Transcript(
            List.of("", "\0\0\0\t\0\3\0\0\0", ready),
            "Q\0\0\0\6;\0",
            "C\0\0\0\bSET\0" + ready + "E\0\0\0\16S\0C25006\0\0" + ready,
            "default_transaction_read_only"),
        new Transcript(
            List.of("\2\0\0\0\n\0", "\4\0\0\1\0\0\0\0"),
            "\7\0\0\0\3INSERT\1\0\0\0\16",
            "\25\0\0\1\377\50\4'ORDEAL_READ_ONLY'" + "\2\0\0\1\0\0" + "\3\0\0\1\377\0\7",
            "--read-only"));
  }

  @ParameterizedTest
  @MethodSource("transcripts")
  void the_edits_do_not_depend_on_the_reads(Transcript transcript) {
    var uses = new AtomicInteger();
    String whole = play(transcript, null, false, uses);
    assertThat(whole).contains(transcript.edited());
    for (long seed = 1; seed <= SEEDS; seed++) {
      assertThat(play(transcript, new SplittableRandom(seed), false, uses))
          .as("seed %d", seed)
          .isEqualTo(whole);
    }
    assertThat(uses).hasValue(SEEDS + 1);
  }

  @ParameterizedTest
  @MethodSource("transcripts")
  void corrupt_data_passes_a_writable_session_unchanged(Transcript transcript) {
    for (long seed = 1; seed <= SEEDS; seed++) {
      play(transcript, new SplittableRandom(seed), true, new AtomicInteger());
    }
  }

  private static String play(
      Transcript transcript,
      @Nullable SplittableRandom random,
      boolean corrupts,
      AtomicInteger uses) {
    var session = new DatabaseSession();
    for (int turn = 0; turn < transcript.before().size(); turn++) {
      String data = corrupted(transcript.before().get(turn), corrupts ? random : null);
      // A server's greeting is recognised by its first read.
      var split = turn == 0 ? null : random;
      assertThat(pass(data, turn % 2 == 0 ? session::fromServer : session::fromClient, split))
          .isEqualTo(data);
    }
    session.demote(
        new Effects() {
          @Override
          public void count() {
            uses.incrementAndGet();
          }

          @Override
          public void passed(Passed traffic) {}
        });
    return pass(
            corrupted(transcript.request(), corrupts ? random : null), session::fromClient, random)
        + pass(
            corrupted(transcript.response(), corrupts ? random : null),
            session::fromServer,
            random);
  }

  private static String corrupted(String data, @Nullable SplittableRandom random) {
    var changed = new StringBuilder(data);
    if (random != null && !data.isEmpty() && random.nextBoolean()) {
      changed.setCharAt(random.nextInt(Math.min(data.length(), 30)), (char) random.nextInt(256));
    }
    return changed.toString();
  }

  private static String pass(
      String data,
      Function<ByteBuffer, @Nullable ByteBuffer> filter,
      @Nullable SplittableRandom random) {
    var out = new StringBuilder();
    for (int at = 0, end; at < data.length(); at = end) {
      int size = random == null ? data.length() : 1 + random.nextInt(at < 50 ? 8 : 5_000);
      end = Math.min(data.length(), at + size);
      var read = ISO_8859_1.encode(data.substring(at, end));
      var edited = filter.apply(read);
      out.append(ISO_8859_1.decode(edited == null ? read : edited));
    }
    return out.toString();
  }
}
