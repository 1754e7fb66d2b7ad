package io.hotpair.benchmarks.meter;

import java.nio.channels.DatagramChannel;
import java.nio.channels.Selector;
import java.time.Instant;
import java.util.Arrays;
import java.util.Set;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Rewrites a method, so that it tells {@link Calls} about each call that the meter counts. */
final class CallRewriter extends MethodVisitor {
  private static final String CALLS = Type.getInternalName(Calls.class);
  private static final String SOCKET = Type.getInternalName(DatagramChannel.class);
  private static final String NATIVE_CALLS = "io/hotpair/transport/socket/UdpCalls";
  private static final Set<String> CLOCKS = Set.of("nanoTime", "currentTimeMillis");

  /** Agrona's buffers call each other, which is still one copy. */
  private final boolean countsCopies;

  private CallRewriter(MethodVisitor next, boolean countsCopies) {
    super(Opcodes.ASM9, next);
    this.countsCopies = countsCopies;
  }

  static byte[] rewrite(byte[] code) {
    ClassReader reader = new ClassReader(code);
    ClassWriter writer = new ClassWriter(reader, 0);
    boolean countsCopies = !reader.getClassName().startsWith("org/agrona/");
    reader.accept(
        new ClassVisitor(Opcodes.ASM9, writer) {
          @Override
          public MethodVisitor visitMethod(
              int access, String name, String type, String signature, String[] exceptions) {
            return new CallRewriter(
                super.visitMethod(access, name, type, signature, exceptions), countsCopies);
          }
        },
        0);
    return writer.toByteArray();
  }

  @Override
  public void visitMethodInsn(
      int opcode, String owner, String name, String type, boolean isInterface) {
    if (isClock(owner, name)) {
      callInstead(name, type);
    } else if (isSend(owner, name, type)) {
      callInstead(name, "(L" + SOCKET + ";" + type.substring(1));
    } else {
      String counter = counterOf(owner, name);
      if (counter != null) {
        callInstead(counter, "()V");
      }
      super.visitMethodInsn(opcode, owner, name, type, isInterface);
    }
  }

  /** Covers {@code System::nanoTime}. */
  @Override
  public void visitInvokeDynamicInsn(String name, String type, Handle factory, Object... parts) {
    super.visitInvokeDynamicInsn(
        name, type, factory, Arrays.stream(parts).map(CallRewriter::counted).toArray());
  }

  private static Object counted(Object part) {
    return part instanceof Handle method && isClock(method.getOwner(), method.getName())
        ? new Handle(Opcodes.H_INVOKESTATIC, CALLS, method.getName(), method.getDesc(), false)
        : part;
  }

  private void callInstead(String name, String type) {
    super.visitMethodInsn(Opcodes.INVOKESTATIC, CALLS, name, type, false);
  }

  private static boolean isClock(String owner, String name) {
    return is(owner, System.class) && CLOCKS.contains(name);
  }

  private static boolean isSend(String owner, String name, String type) {
    return owner.equals(SOCKET)
        && (name.equals("send") || (name + type).equals("write(Ljava/nio/ByteBuffer;)I"));
  }

  private @Nullable String counterOf(String owner, String name) {
    if ((owner.equals(SOCKET) && name.matches("receive|read|write"))
        || (is(owner, Selector.class) && name.matches("select|selectNow|wakeup"))
        || (owner.equals("java/nio/channels/FileChannel") && name.matches("read|write|force"))
        || (owner.equals(NATIVE_CALLS) && name.matches("recvmsg|recvfrom|setsockopt"))
        || (is(owner, Thread.class) && name.equals("yield"))) {
      return "onSystemCall";
    }
    if (is(owner, Instant.class) && name.equals("now")) {
      return "onClockRead";
    }
    if (is(owner, CRC32C.class) && name.equals("getValue")) {
      return "onChecksum";
    }
    boolean isCopy = owner.startsWith("org/agrona/") && name.matches("(put|get)Bytes");
    return isCopy && countsCopies ? "onCopy" : null;
  }

  private static boolean is(String owner, Class<?> type) {
    return owner.equals(Type.getInternalName(type));
  }
}
