package dev.ordeal.results.internal.contents;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The layout of a run of experiments, which has one ordinary run for each start of its stack. */
public final class SessionFolders {
  /** The file that lists the experiments and their attempts. */
  public static final String LOG = "experiments.json";

  /** The directory that holds the sessions. */
  public static final String SESSIONS = "sessions";

  /** The directory that holds the controls, which any run may have. */
  public static final String CONTROLS = "controls";

  private static final Pattern NUMBER = Pattern.compile("[1-9]\\d{0,8}");

  private SessionFolders() {}

  /** Returns the directory of a session. */
  public static Path of(Path run, int number) {
    return run.resolve(SESSIONS).resolve(Integer.toString(number));
  }

  /** Returns the number of the session in a directory. */
  public static int number(Path session) {
    return Integer.parseInt(String.valueOf(session.toAbsolutePath().normalize().getFileName()));
  }

  /** Returns the sessions of a run in order, except for those behind a symbolic link. */
  public static List<Path> in(Path run) {
    return numbered(run.resolve(SESSIONS));
  }

  /** Returns the runs within a run: its sessions, and then its controls. */
  public static List<Path> nestedIn(Path run) {
    return Stream.concat(in(run).stream(), numbered(run.resolve(CONTROLS)).stream()).toList();
  }

  private static List<Path> numbered(Path parent) {
    if (!Files.isDirectory(parent, LinkOption.NOFOLLOW_LINKS)) {
      return List.of();
    }
    try (var all = Files.list(parent)) {
      return all.filter(one -> isNumbered(one) && Files.isDirectory(one, LinkOption.NOFOLLOW_LINKS))
          .sorted(Comparator.comparingInt(SessionFolders::number))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(parent + " cannot be listed: " + e, e);
    }
  }

  /** Returns the run to which a directory belongs, if it is a session. */
  public static Optional<Path> runOf(Path directory) {
    return Optional.of(directory.toAbsolutePath().normalize())
        .filter(SessionFolders::isNumbered)
        .map(Path::getParent)
        .filter(parent -> parent.endsWith(SESSIONS))
        .map(Path::getParent);
  }

  private static boolean isNumbered(Path directory) {
    return NUMBER.matcher(String.valueOf(directory.getFileName())).matches();
  }
}
