package io.polarj.verify.sim.coverage;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jacoco.core.data.ExecutionDataStore;
import org.jacoco.core.data.ExecutionDataWriter;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * The flags that instrumented classes set in a seed's JVM, shared by all simulated processes.
 * Setting one is a store into an array. That is no preemption point, so the run stays the same.
 */
@NullMarked
public final class Probes {
  private static final ExecutionDataStore CLASSES = new ExecutionDataStore();

  /** The slots of the arguments of {@link #of}. */
  private static final int STACK_SLOTS = 4;

  private Probes() {}

  /** An instrumented class calls this once. */
  public static boolean[] of(long classId, String className, int count) {
    return CLASSES.get(classId, className, count).getProbes();
  }

  /** Emits the call of {@link #of}, and returns the stack size that it needs. */
  static int emitCall(long classId, String className, int count, MethodVisitor code) {
    code.visitLdcInsn(classId);
    code.visitLdcInsn(className);
    code.visitLdcInsn(count);
    code.visitMethodInsn(
        Opcodes.INVOKESTATIC,
        Type.getInternalName(Probes.class),
        "of",
        "(JLjava/lang/String;I)[Z",
        false);
    return STACK_SLOTS;
  }

  /** Writes an execution data file of JaCoCo. */
  public static void write(Path file) throws IOException {
    try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file))) {
      CLASSES.accept(new ExecutionDataWriter(out));
    }
  }
}
