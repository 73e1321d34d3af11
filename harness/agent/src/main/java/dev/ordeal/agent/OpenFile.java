package dev.ordeal.agent;

import java.io.File;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The file behind a stream or channel.
 *
 * @param name the name under which it was opened
 */
record OpenFile(String name, int descriptor) {
  private static final String DESCRIPTORS = "/proc/self/fd/";

  /** Whether {@link #path} follows a file that is renamed, as it does on Linux. */
  static final boolean FOLLOWS_RENAMES = new File(DESCRIPTORS).isDirectory();

  Path path() {
    return Path.of(FOLLOWS_RENAMES ? DESCRIPTORS.concat(Integer.toString(descriptor)) : name);
  }

  /** Returns what this process has open for writing, also in native code; nothing without Linux. */
  static List<Path> allWritable() {
    var files = new ArrayList<Path>();
    for (File link : Objects.requireNonNullElse(new File(DESCRIPTORS).listFiles(), new File[0])) {
      try {
        // The permissions of the link are the mode of the descriptor.
        if (link.isFile()
            && Files.getPosixFilePermissions(link.toPath(), LinkOption.NOFOLLOW_LINKS)
                .contains(PosixFilePermission.OWNER_WRITE)) {
          files.add(link.toPath().toRealPath());
        }
      } catch (IOException closedOrDeleted) {
        // No crash can damage it through this descriptor.
      }
    }
    return files;
  }

  /** Reads the private fields of the JDK's classes, whose packages the {@link Bridge} opens. */
  static final class Reader {
    private record Fields(Field name, Field descriptor) {}

    private final List<Fields> types = new ArrayList<>();
    private final Field number;

    Reader() throws ReflectiveOperationException {
      number = field(FileDescriptor.class, "fd");
      Class<?> channel = Class.forName("sun.nio.ch.FileChannelImpl", false, null);
      for (Class<?> type : List.of(channel, FileOutputStream.class, RandomAccessFile.class)) {
        types.add(new Fields(field(type, "path"), field(type, "fd")));
      }
    }

    private static Field field(Class<?> type, String name) throws NoSuchFieldException {
      Field field = type.getDeclaredField(name);
      field.setAccessible(true);
      return field;
    }

    /** Returns null unless the object is a file that was opened by name. */
    @Nullable OpenFile read(Object stream) {
      try {
        for (Fields type : types) {
          if (type.name.getDeclaringClass().isInstance(stream)
              && type.name.get(stream) instanceof String name) {
            return new OpenFile(name, number.getInt(type.descriptor.get(stream)));
          }
        }
        return null;
      } catch (IllegalAccessException impossible) {
        throw new IllegalStateException(impossible);
      }
    }
  }
}
