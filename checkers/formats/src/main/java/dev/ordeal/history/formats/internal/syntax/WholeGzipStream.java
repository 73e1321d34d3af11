package dev.ordeal.history.formats.internal.syntax;

import dev.ordeal.history.MalformedHistoryException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.zip.GZIPInputStream;

/** A gzip stream that rejects data after its last member, which the JDK's would silently drop. */
final class WholeGzipStream extends GZIPInputStream {
  /** The length of the checksum and size that end a member. */
  private static final int TRAILER = 8;

  private final Counting source;

  private static final class Counting extends FilterInputStream {
    long count;

    Counting(InputStream in) {
      super(in);
    }

    @Override
    public int read() throws IOException {
      int next = in.read();
      count += next < 0 ? 0 : 1;
      return next;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
      int read = in.read(bytes, offset, length);
      count += Math.max(0, read);
      return read;
    }

    /** Makes the stream try to read another member, even from a pipe that is empty now. */
    @Override
    public int available() {
      return 1;
    }
  }

  private WholeGzipStream(Counting source) throws IOException {
    super(source, DecodedText.BLOCK);
    this.source = source;
  }

  static InputStream of(InputStream in) throws IOException {
    return new WholeGzipStream(new Counting(in));
  }

  @Override
  protected void fill() throws IOException {
    super.fill();
    source.count = 0;
  }

  @Override
  public int read(byte[] bytes, int offset, int length) throws IOException {
    int read = super.read(bytes, offset, length);
    if (read < 0 && inf.getRemaining() + source.count > TRAILER) {
      throw new MalformedHistoryException(
          "other data follows the gzip stream: decompress each part, and pass them as separate"
              + " files");
    }
    return read;
  }
}
