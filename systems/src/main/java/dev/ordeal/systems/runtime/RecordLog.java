package dev.ordeal.systems.runtime;

import dev.ordeal.systems.port.Bodies;
import dev.ordeal.systems.port.MalformedBodyException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * An append-only file with one record per line: a CRC-32 in eight hexadecimal digits, a space, and
 * {@code {"key":..,"record":..}}. The last record for a key wins.
 *
 * <p>A crash may tear lines that were not yet synced. Replay stops at the first line with a wrong
 * checksum, and truncates the file there. A synced line cannot be torn, so a wrong checksum in it
 * means corruption, and truncating would silently lose acknowledged data. To distinguish the two
 * cases, every batch after the first begins with a line {@code {"synced":n}}, which is written once
 * the first n bytes have been synced. Corruption in the last batch has no such marker after it, and
 * is treated as a torn tail.
 *
 * <p>The file is preallocated with zeros, because an fsync takes half the time if the file size
 * does not change. The zeros are read as a torn line.
 *
 * <p>A large file is compacted to one line per key, and replaced by an atomic rename.
 */
final class RecordLog implements AutoCloseable {
  static final String FILE = "records.log";
  private static final String FRESH = "records.new";
  private static final long LARGE = 4L << 20;
  private static final String SYNCED = "synced";
  private static final String MARK = " {\"" + SYNCED + "\":";
  private static final int NESTING = 255;
  private static final int CHECKSUM_DIGITS = 8;

  /** The placeholder for a line's checksum. */
  private static final byte[] NO_CHECKSUM = "........ ".getBytes(StandardCharsets.ISO_8859_1);

  private static final int ROOM = 1 << 18;

  private final Path folder;
  private final Map<String, byte[]> lines = new LinkedHashMap<>();
  private final Map<String, Map<String, @Nullable Object>> replayed = new LinkedHashMap<>();
  private final ByteArrayOutputStream pending = new ByteArrayOutputStream();
  private FileChannel channel;
  private long size;

  /** The length of the file, including the preallocated zeros. */
  private long length;

  /** The number of bytes that this instance knows to be synced. */
  private long synced;

  private long large = LARGE;

  /** Thrown if a line that was synced has a wrong checksum. */
  static final class CorruptException extends IOException {
    private static final long serialVersionUID = 1L;

    CorruptException(String message) {
      super(message);
    }
  }

  private RecordLog(Path folder, FileChannel channel) {
    this.folder = folder;
    this.channel = channel;
  }

  /**
   * Opens the log in a directory and replays it.
   *
   * @throws IOException if the log cannot be read, or if synced data is corrupt
   */
  static RecordLog open(Path folder) throws IOException {
    Files.createDirectories(folder);
    Files.deleteIfExists(folder.resolve(FRESH));
    Path file = folder.resolve(FILE);
    boolean existed = Files.exists(file);
    FileChannel channel =
        FileChannel.open(
            file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
    var log = new RecordLog(folder, channel);
    try {
      if (!existed) {
        log.forceFolder();
      }
      log.replay(existed ? Files.readAllBytes(file) : new byte[0]);
      if (existed) {
        // A killed process may have left unsynced data, which must be durable before it is used.
        channel.force(false);
      }
    } catch (IOException unusable) {
      channel.close();
      throw unusable;
    }
    return log;
  }

  /** Returns the records that the file held when it was opened, by key. */
  Map<String, Map<String, @Nullable Object>> replayed() {
    return replayed;
  }

  private void replay(byte[] content) throws IOException {
    int start = 0;
    for (int end = 0; end < content.length; end++) {
      if (content[end] == '\n') {
        if (!replay(content, start, end)) {
          break;
        }
        start = end + 1;
      }
    }
    requireTorn(content, start);
    size = start;
    length = start;
    if (start < content.length) {
      channel.truncate(start);
    }
    channel.position(start);
  }

  /**
   * Throws if the bad line had been synced, because that is corruption and an operator must decide
   * what to do.
   */
  private void requireTorn(byte[] content, int bad) throws IOException {
    if (forced(content, bad) > bad) {
      throw new CorruptException(
          "%s is corrupt at byte %d, which was synced, and %d bytes follow it: "
                  .formatted(folder.resolve(FILE), bad, content.length - bad)
              + "restore the file from a backup, or delete the directory and let the node rejoin");
    }
  }

  /**
   * Returns the number of synced bytes according to the markers after an offset. Corruption may
   * have merged lines.
   */
  private static long forced(byte[] content, int from) {
    var text = new String(content, StandardCharsets.ISO_8859_1);
    long forced = 0;
    for (int at = text.indexOf(MARK, from); at >= 0; at = text.indexOf(MARK, at + 1)) {
      int start = at - CHECKSUM_DIGITS;
      int end = text.indexOf('\n', at);
      var entry = start < from || end < 0 ? null : entry(content, start, end);
      if (entry != null && entry.get(SYNCED) instanceof Long bytes) {
        forced = Math.max(forced, bytes);
      }
    }
    return forced;
  }

  /** Parses a line, or returns null if it is corrupt. */
  private static @Nullable Map<String, @Nullable Object> entry(byte[] content, int start, int end) {
    int json = start + CHECKSUM_DIGITS + 1;
    if (json > end || content[json - 1] != ' ') {
      return null;
    }
    String checksum = new String(content, start, CHECKSUM_DIGITS, StandardCharsets.ISO_8859_1);
    if (!checksum.equals(checksum(content, json, end - json))) {
      return null;
    }
    try {
      return JsonReader.read(content, json, end, NESTING);
    } catch (IOException e) {
      return null;
    }
  }

  private boolean replay(byte[] content, int start, int end) {
    var entry = entry(content, start, end);
    if (entry == null) {
      return false;
    }
    if (entry.get(SYNCED) instanceof Long) {
      return true;
    }
    try {
      String key = Bodies.text(entry, "key");
      replayed.put(key, Bodies.fields(entry, "record"));
      lines.put(key, java.util.Arrays.copyOfRange(content, start, end + 1));
      return true;
    } catch (MalformedBodyException e) {
      return false;
    }
  }

  private static String checksum(byte[] bytes, int offset, int length) {
    var crc = new CRC32();
    crc.update(bytes, offset, length);
    String digits = Long.toHexString(crc.getValue());
    return "0".repeat(CHECKSUM_DIGITS - digits.length()) + digits;
  }

  /** Appends a record, which is durable after the next {@link #force}. */
  void append(String key, Map<String, @Nullable Object> record) throws IOException {
    byte[] line = line(Bodies.of("key", key, "record", record));
    lines.put(key, line);
    if (pending.size() == 0 && synced > 0) {
      pending.write(line(Bodies.of(SYNCED, synced)));
    }
    pending.write(line);
  }

  private static byte[] line(Map<String, @Nullable Object> entry) {
    byte[] line = new JsonWriter(512).raw(NO_CHECKSUM).object(entry).put('\n').toBytes();
    String checksum = checksum(line, NO_CHECKSUM.length, line.length - NO_CHECKSUM.length - 1);
    System.arraycopy(checksum.getBytes(StandardCharsets.ISO_8859_1), 0, line, 0, CHECKSUM_DIGITS);
    return line;
  }

  /** Makes all appended records durable. */
  void force() throws IOException {
    if (pending.size() == 0) {
      return;
    }
    size += pending.size();
    if (size > length) {
      length = size + ROOM;
      writeFully(channel, new byte[pending.size() + ROOM]);
      channel.position(size - pending.size());
    }
    writeFully(channel, pending.toByteArray());
    pending.reset();
    channel.force(false);
    synced = size;
  }

  private static void writeFully(FileChannel to, byte[] bytes) throws IOException {
    for (ByteBuffer left = ByteBuffer.wrap(bytes); left.hasRemaining(); ) {
      to.write(left);
    }
  }

  /** Compacts the file if it is large and consists mostly of superseded records. */
  void compactIfLarge() throws IOException {
    if (size < large) {
      return;
    }
    force();
    var content = new ByteArrayOutputStream();
    for (byte[] line : lines.values()) {
      content.write(line);
    }
    // The file is renamed only after all of it has been synced.
    content.write(line(Bodies.of(SYNCED, (long) content.size())));
    Path fresh = folder.resolve(FRESH);
    FileChannel next =
        FileChannel.open(
            fresh,
            StandardOpenOption.CREATE,
            StandardOpenOption.TRUNCATE_EXISTING,
            StandardOpenOption.WRITE);
    writeFully(next, content.toByteArray());
    next.force(true);
    // Windows cannot replace a file that is open.
    channel.close();
    channel = next;
    Files.move(fresh, folder.resolve(FILE), StandardCopyOption.ATOMIC_MOVE);
    forceFolder();
    size = content.size();
    length = size;
    synced = size;
    large = Math.max(LARGE, 4 * size);
  }

  /** Only a POSIX file system can open a directory in order to sync it. */
  private void forceFolder() throws IOException {
    if (!folder.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      return;
    }
    try (FileChannel directory = FileChannel.open(folder, StandardOpenOption.READ)) {
      directory.force(true);
    }
  }

  @Override
  public void close() throws IOException {
    try {
      channel.truncate(size);
    } catch (IOException e) {
      // The trailing zeros remain, which is harmless.
    }
    channel.close();
  }
}
