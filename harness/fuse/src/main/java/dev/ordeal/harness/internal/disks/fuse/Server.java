package dev.ordeal.harness.internal.disks.fuse;

import java.nio.ByteBuffer;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The request loop of the FUSE server, which handles the kernel's requests one at a time. Replies
 * are sent immediately, except for reads and syncs that a disk fault slows down; a timer thread
 * sends those replies later. A request that is held gets its reply when it is passed.
 */
final class Server {
  private static final int O_DSYNC = 010000;
  private static final int NOTIFY_INVAL_INODE = 2;

  private final FuseDevice device;
  private final Volumes volumes;
  private final Operations operations;
  private final Syncs syncs;
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(task -> {
        var thread = new Thread(task, "delayed replies");
        thread.setDaemon(true);
        return thread;
      });
  private final Consumer<Boolean> mounted;
  private final ByteBuffer buffer = ByteBuffer.allocateDirect(FuseDevice.WRITE_MAX + Content.PAGE);

  /**
   * Creates a server that is not serving yet.
   *
   * @param mounted is called after the kernel's INIT request, with whether files can be
   *     memory-mapped
   */
  Server(FuseDevice device, Volumes volumes, Consumer<Boolean> mounted) {
    this.device = device;
    this.volumes = volumes;
    this.operations = new Operations(volumes);
    this.syncs = new Syncs(volumes, timer, this::completeSync);
    this.mounted = mounted;
  }

  Syncs syncs() {
    return syncs;
  }

  private void completeSync(long unique, Reply reply, @Nullable Errno error) {
    device.respond(error == null ? reply.finished(unique) : reply.failed(error, unique));
  }

  /** Serves until the file system is unmounted. */
  void serve() {
    for (var next = device.next(); next.isPresent(); next = device.next()) {
      serve(next.get());
    }
  }

  private void serve(Request request) {
    synchronized (volumes) {
      switch (request.opcode()) {
        case Opcode.FORGET -> operations.forget(request);
        case Opcode.BATCH_FORGET -> operations.forgetAll(request);
        case Opcode.INTERRUPT -> syncs.interrupt(request.int64(0));
        case Opcode.FSYNC, Opcode.FSYNCDIR -> guarded(request, this::sync);
        case Opcode.WRITE -> guarded(request, this::write);
        case Opcode.READ -> guarded(request, this::read);
        case Opcode.SYMLINK -> changeName(request, "create", 0);
        case Opcode.MKDIR, Opcode.LINK -> changeName(request, "create", 8);
        case Opcode.CREATE, Opcode.MKNOD -> changeName(request, "create", 16);
        case Opcode.UNLINK, Opcode.RMDIR -> changeName(request, "delete", 0);
        case Opcode.RENAME -> changeName(request, "rename", 8);
        case Opcode.RENAME2 -> changeName(request, "rename", 16);
        default -> guarded(request, this::respond);
      }
    }
    if (request.opcode() == Opcode.INIT) {
      mounted.accept(FuseStructs.mapsFiles(request));
    }
  }

  /** Changes a directory entry, at once or when the request is passed. */
  private void changeName(Request request, String verb, int nameAt) {
    guarded(
        request,
        (same, reply) -> {
          Folder folder = volumes.inodes().folder(request.node());
          Volume volume = folder.volume();
          if (volume.faults().holds(request.pid(), false)) {
            Request kept = request.kept();
            String path = volume.path(folder).orElse("") + "/" + request.name(nameAt);
            syncs.hold(request, volume, verb + " " + path, () -> guarded(kept, this::respond));
          } else {
            respond(request, reply);
          }
        });
  }

  /** A handler that replies to a request, immediately or later. */
  private interface RequestHandler {
    void respond(Request request, Reply reply) throws FileSystemException;
  }

  private void guarded(Request request, RequestHandler handler) {
    var reply = new Reply(buffer);
    try {
      handler.respond(request, reply);
    } catch (FileSystemException failure) {
      device.respond(reply.failed(failure.errno(), request.unique()));
    } catch (RuntimeException bug) {
      bug.printStackTrace();
      device.respond(reply.failed(Errno.EIO, request.unique()));
    }
  }

  private void respond(Request request, Reply reply) throws FileSystemException {
    if (!onNames(request, reply) && !onFiles(request, reply)) {
      // After ENOSYS, the kernel stops sending this kind of request.
      throw new FileSystemException(Errno.ENOSYS);
    }
    device.respond(reply.finished(request.unique()));
  }

  private boolean onNames(Request request, Reply reply) throws FileSystemException {
    switch (request.opcode()) {
      case Opcode.LOOKUP -> operations.lookup(request, reply);
      case Opcode.READLINK -> operations.readlink(request, reply);
      case Opcode.SYMLINK -> operations.symlink(request, reply);
      case Opcode.MKNOD -> operations.mknod(request, reply);
      case Opcode.MKDIR -> operations.mkdir(request, reply);
      case Opcode.CREATE -> operations.create(request, reply);
      case Opcode.UNLINK -> operations.unlink(request);
      case Opcode.RMDIR -> operations.rmdir(request);
      case Opcode.RENAME -> operations.rename(request, 8);
      case Opcode.RENAME2 -> operations.rename(request, 16);
      case Opcode.LINK -> operations.link(request, reply);
      case Opcode.OPENDIR -> operations.opendir(request, reply);
      case Opcode.READDIR -> operations.readdir(request, reply);
      case Opcode.RELEASEDIR -> operations.releasedir(request);
      default -> {
        return false;
      }
    }
    return true;
  }

  private boolean onFiles(Request request, Reply reply) throws FileSystemException {
    switch (request.opcode()) {
      case Opcode.INIT -> FuseStructs.init(reply, request.int32(12), request.int32(8));
      case Opcode.DESTROY -> reply.skip(0);
      case Opcode.GETATTR -> operations.getattr(request, reply);
      case Opcode.SETATTR -> operations.setattr(request, reply);
      case Opcode.STATFS -> operations.statfs(request, reply);
      case Opcode.OPEN -> operations.open(request, reply);
      case Opcode.RELEASE -> operations.release(request);
      case Opcode.FALLOCATE -> operations.fallocate(request);
      default -> {
        return false;
      }
    }
    return true;
  }

  private void read(Request request, Reply reply) throws FileSystemException {
    var file = volumes.inodes().file(request.node());
    int length = Math.min(request.int32(16), FuseDevice.WRITE_MAX);
    file.volume().read(file, request.int64(8), length, reply.payload());
    var response = reply.finished(request.unique());
    long delay = file.volume().faults().nanosToRead(response.remaining());
    if (delay == 0) {
      device.respond(response);
    } else {
      var kept = ByteBuffer.allocate(response.remaining()).put(response).flip();
      var _ = timer.schedule(() -> device.respond(kept), delay, TimeUnit.NANOSECONDS);
    }
  }

  private void write(Request request, Reply reply) throws FileSystemException {
    var file = volumes.inodes().file(request.node());
    int length = request.int32(16);
    file.volume().write(file, request.int64(8), request.bytes(40, length));
    if ((request.int32(32) & O_DSYNC) != 0) {
      syncs.begin(request, file, Reply.ofBytes(8).int32(length).int32(0));
    } else {
      device.respond(reply.int32(length).int32(0).finished(request.unique()));
    }
  }

  private void sync(Request request, Reply unused) throws FileSystemException {
    syncs.begin(request, volumes.inodes().get(request.node()), Reply.ofBytes(0));
  }

  /** Returns an action that invalidates a file's mapped pages. Call it without holding the lock. */
  LongConsumer dropCached() {
    return id ->
        device.respond(
            Reply.ofBytes(24).int64(id).int64(0).int64(0).notification(NOTIFY_INVAL_INODE));
  }
}
