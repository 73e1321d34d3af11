package dev.ordeal.agent;

import dev.ordeal.agent.Protocol.Failure;
import java.nio.file.OpenOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A method whose entry and exits are points. */
final class HookedMethod {

  /** A subject that is {@code this} or the first parameter of a static method. */
  static final String FIRST = "0";

  private static final String SECOND = "1";
  private static final String PATH = "path:Ljava/lang/String;";
  private static final String PARENT = "parent:Ljava/net/Socket;";

  /** The value of {@code RandomAccessFile.O_RDONLY}. */
  private static final int READ_ONLY = 1;

  /** The target of {@code transferTo}, which follows two {@code long} parameters. */
  private static final String TARGET = "5";

  /** The methods that are hooked only because they can change the size or time of a file. */
  private static final List<String> WITHOUT_POINTS =
      List.of("map(", "setLastModified(", "setLastModifiedTime(", "setTimes(");

  /** A method that is native on Java 17, so that {@link ReplacedCalls} calls its hooks. */
  static final HookedMethod SET_LENGTH =
      new HookedMethod("java/io/RandomAccessFile", "setLength(", Call.FILE_WRITE, FIRST, -1);

  /** The hooks in the JDK. A transfer may call a write, whose points then have the same names. */
  static final List<HookedMethod> OF_JDK = ofJdk();

  /** The hooks that a JVM may lack: those in Netty's native transports and the Unix file system. */
  static final List<HookedMethod> OPTIONAL = optional();

  private final String owner;
  private final String signature;
  private final @Nullable Call call;
  private final String subject;
  private final int detail;
  private final String words;
  private final boolean hasPoints;

  /**
   * Describes a method.
   *
   * @param signature the beginning of the name and descriptor, which may match several overloads
   * @param subject the socket, open file or path of the call: the number of a local variable, or a
   *     field
   * @param detail the local variable with the mode in which a file is opened or mapped, its new
   *     name, or the address to connect to; otherwise -1
   */
  private HookedMethod(
      String owner, String signature, @Nullable Call call, String subject, int detail) {
    this.owner = owner;
    this.signature = signature;
    this.call = call;
    this.subject = subject;
    this.detail = detail;
    this.words = call == null ? name(owner, signature) : call.words();
    this.hasPoints = call == null || !WITHOUT_POINTS.contains(signature);
  }

  /** Returns all overloads of a method of the application, such as {@code shop.Orders.confirm}. */
  static HookedMethod named(String method) {
    int dot = method.lastIndexOf('.');
    return new HookedMethod(
        method.substring(0, dot).replace('.', '/'), method.substring(dot + 1) + "(", null, "", -1);
  }

  private static List<HookedMethod> ofJdk() {
    var all = new ArrayList<HookedMethod>();
    String channel = "sun/nio/ch/SocketChannelImpl";
    add(all, "java/net/Socket", Call.SOCKET_CONNECT, FIRST, 1, "connect(Ljava/net/SocketAddress;I");
    add(all, "java/net/Socket$SocketOutputStream", Call.SOCKET_WRITE, PARENT, "write([BII");
    add(all, "java/net/Socket$SocketInputStream", Call.SOCKET_READ, PARENT, "read([BII");
    add(all, channel, Call.SOCKET_CONNECT, FIRST, 1, "connect(", "blockingConnect(");
    add(all, channel, Call.SOCKET_WRITE, FIRST, "write(", "blockingWriteFully(");
    add(all, channel, Call.SOCKET_READ, FIRST, "read(", "blockingRead(");
    add(all, "java/io/FileOutputStream", Call.FILE_CREATE, SECOND, "open(");
    add(all, "java/io/FileOutputStream", Call.FILE_WRITE, FIRST, "write(I)", "write([B");
    add(all, "java/io/RandomAccessFile", Call.FILE_WRITE, FIRST, "write(", "writeChars(");
    add(all, "java/io/RandomAccessFile", Call.FILE_WRITE, FIRST, "writeBytes(Ljava/lang/String;");
    add(all, "java/io/File", Call.FILE_CREATE, FIRST, "createNewFile(");
    add(all, "java/io/File", Call.FILE_RENAME, FIRST, 1, "renameTo(");
    add(all, "java/io/File", Call.FILE_DELETE, FIRST, "delete(");
    String path = "Ljava/nio/file/Path;";
    add(all, "java/nio/file/Files", Call.FILE_CREATE, SECOND, "copy(" + path + path);
    add(all, "java/nio/file/Files", Call.FILE_CREATE, FIRST, "createLink(");
    add(all, "java/nio/file/Files", Call.FILE_RENAME, FIRST, 1, "move(");
    add(all, "java/nio/file/Files", Call.FILE_DELETE, FIRST, "delete(", "deleteIfExists(");
    add(all, "sun/nio/ch/FileChannelImpl", Call.FILE_WRITE, FIRST, "write(", "truncate(");
    add(all, "sun/nio/ch/FileChannelImpl", Call.FILE_WRITE, FIRST, 1, "map(");
    add(all, "sun/nio/ch/FileChannelImpl", Call.FILE_WRITE, FIRST, "transferFrom(");
    add(all, "sun/nio/ch/FileChannelImpl", Call.FILE_WRITE, TARGET, "transferTo(");
    add(all, "java/io/File", Call.FILE_WRITE, FIRST, "setLastModified(");
    add(all, "java/nio/file/Files", Call.FILE_WRITE, FIRST, "setLastModifiedTime(");
    add(all, "sun/nio/ch/FileChannelImpl", Call.FILE_SYNC, PATH, "force(");
    add(all, "java/nio/MappedByteBuffer", Call.FILE_SYNC, FIRST, "force(II");
    String options = "(Ljava/nio/file/Path;Ljava/util/Set;";
    add(all, "java/nio/file/Files", Call.FILE_CREATE, FIRST, 1, "newOutputStream(");
    add(all, "java/io/RandomAccessFile", Call.FILE_CREATE, SECOND, 2, "open(");
    add(all, "java/nio/file/Files", Call.FILE_CREATE, FIRST, 1, "newByteChannel" + options);
    add(all, "java/nio/channels/FileChannel", Call.FILE_CREATE, FIRST, 1, "open" + options);
    return all;
  }

  private static List<HookedMethod> optional() {
    var all = new ArrayList<HookedMethod>();
    add(all, NativeSocket.SOCKET, Call.SOCKET_CONNECT, FIRST, 1, "connect(Ljava/net/");
    add(all, NativeSocket.SOCKET, Call.SOCKET_WRITE, FIRST, "send(", "sendAddress(");
    add(all, NativeSocket.SOCKET, Call.SOCKET_READ, FIRST, "recv(", "recvAddress(");
    add(all, NativeSocket.DESCRIPTOR, Call.SOCKET_WRITE, FIRST, "write(", "writeAddress(");
    add(all, NativeSocket.DESCRIPTOR, Call.SOCKET_WRITE, FIRST, "writev(", "writevAddresses(");
    add(all, NativeSocket.DESCRIPTOR, Call.SOCKET_READ, FIRST, "read(", "readAddress(");
    String file = "file:Lsun/nio/fs/UnixPath;";
    add(all, "sun/nio/fs/UnixFileAttributeViews$Basic", Call.FILE_WRITE, file, "setTimes(");
    return all;
  }

  private static void add(
      List<HookedMethod> all, String owner, Call call, String subject, String... signatures) {
    add(all, owner, call, subject, -1, signatures);
  }

  private static void add(
      List<HookedMethod> all,
      String owner,
      Call call,
      String subject,
      int detail,
      String... signatures) {
    for (String signature : signatures) {
      all.add(new HookedMethod(owner, signature, call, subject, detail));
    }
  }

  /** Returns the {@link #owner} of a class's hooks, which for Netty omits the package's prefix. */
  static String unshaded(String type) {
    return type.endsWith(NativeSocket.SOCKET)
        ? NativeSocket.SOCKET
        : type.endsWith(NativeSocket.DESCRIPTOR) ? NativeSocket.DESCRIPTOR : type;
  }

  String owner() {
    return owner;
  }

  boolean matches(String name, String descriptor) {
    return signature.startsWith(name) && name.concat(descriptor).startsWith(signature);
  }

  /** Returns the kind of call, or null for a method of the application. */
  @Nullable Call call() {
    return call;
  }

  boolean hasPoints() {
    return hasPoints;
  }

  boolean changesFiles() {
    return call != null && !call.isOfSocket() && call != Call.FILE_SYNC;
  }

  String subject() {
    return subject;
  }

  int detail() {
    return detail;
  }

  /** Returns the call as it is written in a point. */
  String words() {
    return words;
  }

  /** Returns false if a file is opened in a mode that neither creates nor truncates it. */
  boolean applies(@Nullable Object mode) {
    if (mode instanceof OpenOption[] options) {
      return options.length == 0 || applies(Arrays.asList(options));
    } else if (mode instanceof Collection<?> options) {
      return options.contains(StandardOpenOption.CREATE)
          || options.contains(StandardOpenOption.CREATE_NEW)
          || options.contains(StandardOpenOption.TRUNCATE_EXISTING);
    }
    return !(mode instanceof Integer flags) || (flags & READ_ONLY) == 0;
  }

  /** Returns what the method can throw before it has an effect. */
  Failure failure() {
    boolean returnsFalse = owner.equals("java/io/File") && call != Call.FILE_CREATE;
    return call == null || returnsFalse ? Failure.NONE : call.failure();
  }

  /** Returns the exception of a call, and leaves its socket as that exception implies. */
  Exception fail(@Nullable Object failing) {
    if (call != null && call.isOfSocket()) {
      return Exceptions.ofSocket(call, failing);
    }
    return Exceptions.ofFile(call, owner, failing);
  }

  @Override
  public String toString() {
    return name(owner, signature);
  }

  private static String name(String owner, String signature) {
    return owner.replace('/', '.') + "." + signature.substring(0, signature.indexOf('('));
  }
}
