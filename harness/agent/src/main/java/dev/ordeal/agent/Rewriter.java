package dev.ordeal.agent;

import dev.ordeal.agent.Points.Edge;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Inserts the hooks into a class. It adds no branch into existing code, so that the stack map
 * frames stay valid and no other class needs to be loaded.
 */
final class Rewriter extends ClassVisitor {
  static final String CLOCK = "java/time/Clock";

  private static final String OBJECT = "Ljava/lang/Object;";
  private static final String SYSTEM = "java/lang/System";
  private static final String MILLIS = "currentTimeMillis";

  /** The tags of a method of a class, and of an interface, in the constant pool. */
  private static final int METHOD = 10;

  private static final int INTERFACE_METHOD = 11;

  private static final int TEXT = 1;

  /** The four bytes of the name {@code main}. */
  private static final int MAIN = 0x6d61696e;

  /** The most values that a hook adds to the operand stack. */
  private static final int STACK = 3;

  /** A hooked method, and the id of its entry. */
  record Entry(HookedMethod method, int id) {}

  private final String owner;
  private final List<Entry> entries;
  private final boolean replacesCalls;
  private final boolean replacesClock;
  private final boolean reportsMain;

  private Rewriter(
      ClassWriter writer,
      String owner,
      List<Entry> entries,
      boolean replacesCalls,
      boolean replacesClock,
      boolean reportsMain) {
    super(Opcodes.ASM9, writer);
    this.owner = owner;
    this.entries = entries;
    this.replacesCalls = replacesCalls;
    this.replacesClock = replacesClock;
    this.reportsMain = reportsMain;
  }

  /** Loads the classes that rewriting needs, which reads their jars. */
  static void load() {
    var writer = new ClassWriter(0);
    writer.visit(Opcodes.V17, 0, "Empty", null, "java/lang/Object", null);
    new ClassReader(writer.toByteArray()).getClassName();
  }

  /** Returns the changed class, or null if it needs no hook. */
  static byte @Nullable [] rewrite(
      byte[] bytes,
      List<Entry> entries,
      boolean mayCall,
      boolean mayReadClock,
      boolean mayBeLaunched) {
    var reader = new ClassReader(bytes);
    boolean calls = false;
    boolean readsClock = false;
    boolean hasMain = false;
    char[] buffer = new char[reader.getMaxStringLength()];
    for (int item = 1; item < reader.getItemCount(); item++) {
      int at = reader.getItem(item);
      int tag = at == 0 ? 0 : reader.readByte(at - 1);
      if (tag == TEXT && mayBeLaunched) {
        hasMain |= reader.readUnsignedShort(at) == Integer.BYTES && reader.readInt(at + 2) == MAIN;
      } else if (tag == METHOD || tag == INTERFACE_METHOD) {
        String type = reader.readClass(at, buffer);
        if (mayCall && ReplacedCalls.OWNERS.contains(type)) {
          calls = true;
        } else if (mayReadClock && type.equals(SYSTEM)) {
          readsClock |=
              MILLIS.equals(
                  reader.readUTF8(reader.getItem(reader.readUnsignedShort(at + 2)), buffer));
        }
      }
    }
    if (entries.isEmpty() && !calls && !readsClock && !hasMain) {
      return null;
    }
    var writer = new ClassWriter(reader, 0);
    reader.accept(
        new Rewriter(writer, reader.getClassName(), entries, calls, readsClock, hasMain), 0);
    return writer.toByteArray();
  }

  @Override
  public MethodVisitor visitMethod(
      int access,
      String name,
      String descriptor,
      @Nullable String signature,
      String @Nullable [] exceptions) {
    MethodVisitor visitor = super.visitMethod(access, name, descriptor, signature, exceptions);
    if (owner.equals(CLOCK)) {
      // This method reads the real clock in two steps, so only its result can be skewed.
      return name.equals("currentInstant") && replacesClock ? new SkewedResult(visitor) : visitor;
    }
    for (Entry entry : entries) {
      if ((access & Opcodes.ACC_BRIDGE) == 0 && entry.method.matches(name, descriptor)) {
        visitor = new EntryAndExits(visitor, entry, access, descriptor);
      }
    }
    if (reportsMain
        && name.equals("main")
        && (descriptor.equals("([Ljava/lang/String;)V") || descriptor.equals("()V"))) {
      visitor = new Main(visitor);
    }
    return replacesCalls || replacesClock ? new Calls(visitor) : visitor;
  }

  private static void box(MethodVisitor code) {
    code.visitMethodInsn(
        Opcodes.INVOKESTATIC, "java/lang/Integer", "valueOf", "(I)Ljava/lang/Integer;", false);
  }

  private static void callHook(MethodVisitor code, String name, String descriptor) {
    code.visitMethodInsn(Opcodes.INVOKESTATIC, Bridge.NAME, name, descriptor, false);
  }

  private final class EntryAndExits extends MethodVisitor {
    private final Entry entry;
    private final boolean hasIntDetail;
    private final boolean isStatic;
    private final String descriptor;
    private final Label body = new Label();

    EntryAndExits(MethodVisitor next, Entry entry, int access, String descriptor) {
      super(Opcodes.ASM9, next);
      this.entry = entry;
      this.isStatic = (access & Opcodes.ACC_STATIC) != 0;
      this.descriptor = descriptor;
      this.hasIntDetail = entry.method.call() == Call.FILE_CREATE && descriptor.contains("I)");
    }

    @Override
    public void visitCode() {
      super.visitCode();
      point(Edge.ENTRY);
      mv.visitLabel(body);
    }

    @Override
    public void visitInsn(int opcode) {
      if (opcode >= Opcodes.IRETURN && opcode <= Opcodes.RETURN) {
        point(Edge.RETURN);
      }
      super.visitInsn(opcode);
    }

    private void point(Edge edge) {
      String subject = entry.method.subject();
      int colon = subject.indexOf(':');
      if (subject.isEmpty()) {
        mv.visitInsn(Opcodes.ACONST_NULL);
      } else if (colon < 0) {
        mv.visitVarInsn(Opcodes.ALOAD, Integer.parseInt(subject));
      } else {
        mv.visitVarInsn(Opcodes.ALOAD, 0);
        mv.visitFieldInsn(
            Opcodes.GETFIELD, owner, subject.substring(0, colon), subject.substring(colon + 1));
      }
      if (entry.method.detail() < 0) {
        mv.visitInsn(Opcodes.ACONST_NULL);
      } else if (hasIntDetail) {
        mv.visitVarInsn(Opcodes.ILOAD, entry.method.detail());
        box(mv);
      } else {
        mv.visitVarInsn(Opcodes.ALOAD, entry.method.detail());
      }
      mv.visitLdcInsn(edge.id(entry.id));
      callHook(mv, "point", "(" + OBJECT + OBJECT + "I)V");
    }

    @Override
    public void visitMaxs(int stack, int locals) {
      if (entry.method.changesFiles()) {
        // This handler comes last, so the method's own handlers take precedence.
        var handler = new Label();
        mv.visitTryCatchBlock(body, handler, handler, null);
        mv.visitLabel(handler);
        Object[] types = parameters();
        mv.visitFrame(Opcodes.F_FULL, types.length, types, 1, new Object[] {"java/lang/Throwable"});
        point(Edge.THROW);
        mv.visitInsn(Opcodes.ATHROW);
      }
      super.visitMaxs(stack + STACK, locals);
    }

    /** Returns the types of the parameters, as a stack map frame lists them. */
    private Object[] parameters() {
      var types = new ArrayList<Object>(isStatic ? List.of() : List.of(owner));
      for (Type type : Type.getArgumentTypes(descriptor)) {
        types.add(
            switch (type.getSort()) {
              case Type.OBJECT, Type.ARRAY -> type.getInternalName();
              case Type.LONG -> Opcodes.LONG;
              case Type.INT, Type.BOOLEAN -> Opcodes.INTEGER;
              default -> throw new IllegalArgumentException("unsupported parameter type " + type);
            });
      }
      return types.toArray();
    }
  }

  private final class Main extends MethodVisitor {
    Main(MethodVisitor next) {
      super(Opcodes.ASM9, next);
    }

    @Override
    public void visitCode() {
      super.visitCode();
      mv.visitLdcInsn(owner.replace('/', '.'));
      callHook(mv, "launched", "(Ljava/lang/String;)V");
    }

    @Override
    public void visitMaxs(int stack, int locals) {
      super.visitMaxs(stack + 1, locals);
    }
  }

  private final class Calls extends MethodVisitor {
    Calls(MethodVisitor next) {
      super(Opcodes.ASM9, next);
    }

    @Override
    public void visitMethodInsn(
        int opcode, String type, String name, String descriptor, boolean isInterface) {
      int id =
          replacesCalls && opcode != Opcodes.INVOKESPECIAL && ReplacedCalls.OWNERS.contains(type)
              ? ReplacedCalls.METHODS.indexOf(
                  name.concat(descriptor.substring(0, descriptor.indexOf(')') + 1)))
              : -1;
      if (id >= 0) {
        replace(id, descriptor);
      } else if (isClock(type, name)) {
        callHook(mv, MILLIS, descriptor);
      } else {
        super.visitMethodInsn(opcode, type, name, descriptor, isInterface);
      }
    }

    private boolean isClock(String type, String name) {
      return replacesClock && type.equals(SYSTEM) && name.equals(MILLIS);
    }

    private void replace(int id, String descriptor) {
      if (descriptor.contains(";I)")) {
        box(mv);
      } else if (descriptor.startsWith("(J)")) {
        mv.visitMethodInsn(
            Opcodes.INVOKESTATIC, "java/lang/Long", "valueOf", "(J)Ljava/lang/Long;", false);
      }
      mv.visitLdcInsn(id);
      callHook(
          mv, "call", "(" + OBJECT.repeat(1 + Type.getArgumentCount(descriptor)) + "I)" + OBJECT);
      Type result = Type.getReturnType(descriptor);
      switch (result.getSort()) {
        case Type.VOID -> mv.visitInsn(Opcodes.POP);
        case Type.BOOLEAN -> unbox("java/lang/Boolean", result);
        case Type.INT, Type.LONG -> unbox("java/lang/Number", result);
        default -> mv.visitTypeInsn(Opcodes.CHECKCAST, result.getInternalName());
      }
    }

    private void unbox(String box, Type primitive) {
      mv.visitTypeInsn(Opcodes.CHECKCAST, box);
      mv.visitMethodInsn(
          Opcodes.INVOKEVIRTUAL, box, primitive.getClassName() + "Value", "()" + primitive, false);
    }

    /** Replaces the method reference {@code System::currentTimeMillis}. */
    @Override
    public void visitInvokeDynamicInsn(
        String name, String descriptor, Handle bootstrap, Object... arguments) {
      Object[] changed = arguments.clone();
      // A serialisable reference is looked up by the name of its target.
      for (int at = 0; at < changed.length && bootstrap.getName().equals("metafactory"); at++) {
        if (changed[at] instanceof Handle target && isClock(target.getOwner(), target.getName())) {
          changed[at] =
              new Handle(Opcodes.H_INVOKESTATIC, Bridge.NAME, MILLIS, target.getDesc(), false);
        }
      }
      super.visitInvokeDynamicInsn(name, descriptor, bootstrap, changed);
    }

    @Override
    public void visitMaxs(int stack, int locals) {
      super.visitMaxs(stack + 1, locals);
    }
  }

  private static final class SkewedResult extends MethodVisitor {
    SkewedResult(MethodVisitor next) {
      super(Opcodes.ASM9, next);
    }

    @Override
    public void visitInsn(int opcode) {
      if (opcode == Opcodes.ARETURN) {
        callHook(mv, "skewed", "(" + OBJECT + ")" + OBJECT);
        mv.visitTypeInsn(Opcodes.CHECKCAST, "java/time/Instant");
      }
      super.visitInsn(opcode);
    }
  }
}
