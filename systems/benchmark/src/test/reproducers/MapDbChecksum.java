import java.io.DataInput;
import java.io.File;
import java.io.IOError;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.mapdb.DB;
import org.mapdb.DBMaker;
import org.mapdb.Store;
import org.mapdb.StoreDirect;
import org.mapdb.Volume;

/**
 * Shows that a MapDB 1.0.9 store cannot be opened after a crash between the index writes of a
 * commit. A copy of all files after a write is what a crash of the process at that moment would
 * leave.
 *
 * <p>MapDB verifies the index checksum before it replays the write-ahead log. {@code
 * StoreWAL.replayPending} should defer that check, but is still false while the constructor of the
 * superclass runs.
 */
public class MapDbChecksum {
  private static final String INTACT = "intact";
  private static final int COMMITS = 3;

  private final Path root;
  private final Path live;
  private final List<Path> images = new ArrayList<>();

  private MapDbChecksum(Path root) throws IOException {
    this.root = root;
    this.live = Files.createDirectory(root.resolve("live"));
  }

  public static void main(String[] arguments) throws Exception {
    var test = new MapDbChecksum(Files.createTempDirectory("mapdb"));
    try {
      System.out.println(test.crashCommits() ? "REPRODUCED" : "not reproduced");
    } finally {
      try (var files = Files.walk(test.root)) {
        files.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
      }
    }
  }

  /**
   * Returns whether a crash leaves a wrong checksum. The controls crash before and after a commit.
   */
  private boolean crashCommits() throws ReflectiveOperationException {
    DB db = open(live);
    var field = StoreDirect.class.getDeclaredField("index");
    field.setAccessible(true);
    field.set(Store.forDB(db), new ObservedIndex((Volume) field.get(Store.forDB(db))));
    boolean reproduced = false;
    for (int key = 0; key < COMMITS; key++) {
      db.getTreeMap("map").put(key, "value");
      images.clear();
      copyFiles();
      db.commit();
      copyFiles();
      String before = check(images.remove(0), key);
      String after = check(images.remove(images.size() - 1), key + 1);
      System.out.printf("commit %d, controls: before %s, after %s%n", key + 1, before, after);
      if (!before.equals(INTACT) || !after.equals(INTACT)) {
        throw new IllegalStateException("a control failed");
      }
      for (int i = 0; i < images.size(); i++) {
        String outcome = check(images.get(i), key + 1);
        System.out.printf("  crash after index write %d: %s%n", i + 1, outcome);
        reproduced |= outcome.contains("Wrong index checksum");
      }
    }
    db.close();
    return reproduced;
  }

  private static String check(Path image, int expectedKeys) {
    try {
      DB db = open(image);
      int keys = db.getTreeMap("map").size();
      db.close();
      return keys == expectedKeys ? INTACT : "has " + keys + " keys";
    } catch (IOError failure) {
      return failure.getMessage();
    }
  }

  private static DB open(Path folder) {
    return DBMaker.newFileDB(folder.resolve("db").toFile()).make();
  }

  private void copyFiles() {
    try {
      Path image = Files.createTempDirectory(root, "crash");
      for (File file : live.toFile().listFiles()) {
        Files.copy(file.toPath(), image.resolve(file.getName()));
      }
      images.add(image);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  /** Forwards to MapDB's index volume, and copies the files after each write. */
  private final class ObservedIndex extends Volume {
    private final Volume index;

    ObservedIndex(Volume index) {
      this.index = index;
    }

    @Override
    public boolean tryAvailable(long offset) {
      return index.tryAvailable(offset);
    }

    @Override
    public void truncate(long size) {
      index.truncate(size);
    }

    @Override
    public void putLong(long offset, long value) {
      index.putLong(offset, value);
      copyFiles();
    }

    @Override
    public void putInt(long offset, int value) {
      index.putInt(offset, value);
      copyFiles();
    }

    @Override
    public void putByte(long offset, byte value) {
      index.putByte(offset, value);
      copyFiles();
    }

    @Override
    public void putData(long offset, byte[] bytes, int start, int size) {
      index.putData(offset, bytes, start, size);
      copyFiles();
    }

    @Override
    public void putData(long offset, ByteBuffer bytes) {
      index.putData(offset, bytes);
      copyFiles();
    }

    @Override
    public long getLong(long offset) {
      return index.getLong(offset);
    }

    @Override
    public int getInt(long offset) {
      return index.getInt(offset);
    }

    @Override
    public byte getByte(long offset) {
      return index.getByte(offset);
    }

    @Override
    public DataInput getDataInput(long offset, int size) {
      return index.getDataInput(offset, size);
    }

    @Override
    public void close() {
      index.close();
    }

    @Override
    public void sync() {
      index.sync();
    }

    @Override
    public boolean isEmpty() {
      return index.isEmpty();
    }

    @Override
    public void deleteFile() {
      index.deleteFile();
    }

    @Override
    public boolean isSliced() {
      return index.isSliced();
    }

    @Override
    public File getFile() {
      return index.getFile();
    }
  }
}
