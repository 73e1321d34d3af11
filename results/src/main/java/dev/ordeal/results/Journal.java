package dev.ordeal.results;

import dev.ordeal.history.Op;
import dev.ordeal.history.internal.JsonLineEncoder;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * An append-only file that records a history while the trial runs. Every op reaches the kernel
 * before {@link #append} or {@link #flush} returns, so killing this JVM loses only ops that the
 * harness has not acted on yet, such as an invocation whose request was not sent. The file is not
 * fsynced, so a crash of the whole machine may lose more.
 *
 * <p>The journal writes through a {@link FileOutputStream}, with one write call per flush. It does
 * not use a {@link java.nio.channels.FileChannel}, because interrupting a thread closes the channel
 * that it writes to, and an interrupted trial must still be able to record that it healed its
 * faults. This class is thread-safe, and lines are never interleaved.
 */
public final class Journal implements AutoCloseable {
  private final Path file;
  private final FileOutputStream out;
  private final JsonLineEncoder encoder = new JsonLineEncoder();
  private int added;
  private int written;
  private long goodBytes;
  private @Nullable IOException broken;
  private boolean closed;

  private Journal(Path file, FileOutputStream out) {
    this.file = file;
    this.out = out;
  }

  static Journal create(Path file) {
    try {
      Files.createFile(file);
      return appendTo(file);
    } catch (FileAlreadyExistsException e) {
      throw new IllegalStateException(
          file + " already exists: the journal of a run can be opened only once", e);
    } catch (IOException e) {
      throw new UncheckedIOException("the journal cannot be created: " + e.getMessage(), e);
    }
  }

  /**
   * @hidden
   */
  public static Journal appendTo(Path file) throws IOException {
    return new Journal(file, new FileOutputStream(file.toFile(), true));
  }

  /**
   * Appends an op and flushes it to the kernel. An op without an index gets its position in the
   * journal as its index.
   *
   * @throws UncheckedIOException if the op cannot be written, for example because the disk is full.
   *     The partial write is removed, and every later append also fails
   * @throws IllegalStateException if the journal is closed
   */
  public synchronized void append(Op op) {
    add(op);
    flush();
  }

  /**
   * Appends an op to the buffer without writing it. The caller must call {@link #flush} before
   * anything acts on the op.
   *
   * @throws UncheckedIOException if an earlier write failed
   * @throws IllegalStateException if the journal is closed
   */
  public synchronized void add(Op op) {
    if (closed) {
      throw new IllegalStateException(
          "journal " + file + " is closed: no more ops can be appended");
    }
    if (broken != null) {
      throw failure(broken);
    }
    encoder.appendCompactly(op.index() == Op.UNPLACED ? op.withIndex(added) : op);
    added++;
  }

  /**
   * Writes all buffered ops to the kernel.
   *
   * @throws UncheckedIOException if they cannot be written; the partial write is removed
   */
  public synchronized void flush() {
    if (added == written || broken != null) {
      return;
    }
    ByteBuffer lines = encoder.take();
    int bytes = lines.remaining();
    try {
      out.write(lines.array(), lines.arrayOffset() + lines.position(), bytes);
    } catch (IOException e) {
      broken = e;
      takeBack(e);
      throw failure(e);
    }
    goodBytes += bytes;
    written = added;
  }

  /** Truncates a partial write. If that also fails, the reader skips the torn line. */
  private void takeBack(IOException cause) {
    try {
      out.getChannel().truncate(goodBytes);
    } catch (IOException e) {
      cause.addSuppressed(e);
    }
  }

  private UncheckedIOException failure(IOException cause) {
    return new UncheckedIOException(
        "journal "
            + file
            + " cannot be written after op "
            + (written - 1)
            + ": "
            + cause.getMessage()
            + "; is the disk full? The earlier ops are intact",
        cause);
  }

  /** Returns the number of ops that have been written to the kernel. */
  public synchronized int written() {
    return written;
  }

  /** Returns the path of the journal file. */
  public Path file() {
    return file;
  }

  /** Flushes and closes the journal. Closing it again has no effect. */
  @Override
  public synchronized void close() {
    closed = true;
    try (out) {
      flush();
    } catch (IOException e) {
      throw new UncheckedIOException("journal " + file + " cannot be closed", e);
    }
  }
}
