package dev.ordeal.history.formats.internal.syntax;

import java.io.IOException;
import java.util.Arrays;
import java.util.concurrent.ForkJoinTask;
import org.jspecify.annotations.Nullable;

/**
 * Lets a second thread convert parsed records while the next ones are parsed. The records keep
 * their order, and only one batch is converted at a time. This class is mutable.
 */
public final class Batches {
  private static final int TOKENS = 1 << 15;

  /** Converts the record at a position of the converter's tape. */
  interface Converter {
    void add(int line, int record) throws IOException;
  }

  private final Tape parsed = new Tape();
  private final Tape converted;
  private final Converter converter;
  private int[] lines = new int[64];
  private int count;
  private @Nullable ForkJoinTask<?> running;
  private @Nullable Exception failure;

  public Batches(Tape converted, Converter converter) {
    this.converted = converted;
    this.converter = converter;
  }

  /** Returns the tape onto which the records must be parsed, one after another. */
  public Tape tape() {
    return parsed;
  }

  /** Takes the record that was parsed last. Throws what converting an earlier record threw. */
  public void add(int line) throws IOException {
    if (count == lines.length) {
      lines = Arrays.copyOf(lines, 2 * count);
    }
    lines[count++] = line;
    if (parsed.size() >= TOKENS) {
      running = ForkJoinTask.adapt(next()).fork();
    }
  }

  /** Converts the remaining records. Nothing runs afterwards. */
  public void finish() throws IOException {
    next().run();
    await();
  }

  private Runnable next() throws IOException {
    await();
    int[] batch = Arrays.copyOf(lines, count);
    count = 0;
    converted.truncate(0);
    converted.swap(parsed);
    // Reading the fields would contend with the parser, which writes to their cache line.
    Tape records = converted;
    Converter target = converter;
    return () -> {
      try {
        for (int i = 0, at = 0; i < batch.length; i++, at = records.next(at)) {
          target.add(batch[i], at);
        }
      } catch (IOException | RuntimeException e) {
        failure = e;
      }
    };
  }

  private void await() throws IOException {
    if (running != null) {
      running.join();
    }
    if (failure instanceof IOException e) {
      throw e;
    } else if (failure instanceof RuntimeException e) {
      throw e;
    }
  }
}
