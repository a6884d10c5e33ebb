package io.polarj.bench.scale;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.attribute.CodeAttribute;
import java.lang.classfile.instruction.ExceptionCatch;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.reflect.AccessFlag;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the bytecode that runs under a lock of its own object: the monitor of {@code this} or of a
 * field, or a field's {@code Lock}. A lock from an array or a call is taken for one of many, and
 * does not count. Not thread-safe.
 */
@NullMarked
final class CriticalSections {
  private final Map<String, Map<String, BitSet>> byClass = new HashMap<>();

  boolean contains(String className, String method, String descriptor, int offset) {
    BitSet locked =
        byClass.computeIfAbsent(className, CriticalSections::read).get(method + descriptor);
    return locked != null && offset >= 0 && locked.get(offset);
  }

  private static Map<String, BitSet> read(String className) {
    Map<String, BitSet> byMethod = new HashMap<>();
    String path = "/" + className.replace('.', '/') + ".class";
    try (InputStream file = CriticalSections.class.getResourceAsStream(path)) {
      if (file != null) { // A lambda's class has no file, and no lock.
        for (MethodModel method : ClassFile.of().parse(file.readAllBytes()).methods()) {
          if (method.code().orElse(null) instanceof CodeAttribute code) {
            byMethod.put(
                method.methodName().stringValue() + method.methodType().stringValue(),
                lockedOffsets(method, code));
          }
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return byMethod;
  }

  /** The compiler covers a synchronized block and a try with finally by a handler for any error. */
  private static BitSet lockedOffsets(MethodModel method, CodeAttribute code) {
    BitSet locked = new BitSet();
    if (method.flags().has(AccessFlag.SYNCHRONIZED)) {
      locked.set(0, code.codeLength());
    }
    NavigableMap<Integer, Instruction> instructions = byOffset(code);
    for (ExceptionCatch handler : code.exceptionHandlers()) {
      int start = code.labelToBci(handler.tryStart());
      List<Instruction> before =
          instructions.headMap(start, false).reversed().values().stream().limit(5).toList();
      if (handler.catchType().isEmpty() && takesOwnLock(before)) {
        locked.set(start, code.labelToBci(handler.tryEnd()));
      }
    }
    return locked;
  }

  /** {@code reversed} begins with the instruction that may take a lock. */
  private static boolean takesOwnLock(List<Instruction> reversed) {
    List<Opcode> opcodes = reversed.stream().map(Instruction::opcode).toList();
    int operand;
    if (opcodes.size() > 3 && opcodes.getFirst() == Opcode.MONITORENTER) {
      operand = 3; // After it come DUP and a store.
    } else if (opcodes.size() > 1
        && reversed.getFirst() instanceof InvokeInstruction call
        && call.name().equalsString("lock")) {
      operand = 1;
    } else {
      return false;
    }
    if (opcodes.get(operand) == Opcode.GETFIELD) {
      operand++;
    }
    return opcodes.get(operand) == Opcode.ALOAD_0 || opcodes.get(operand) == Opcode.GETSTATIC;
  }

  private static NavigableMap<Integer, Instruction> byOffset(CodeAttribute code) {
    NavigableMap<Integer, Instruction> instructions = new TreeMap<>();
    int offset = 0;
    for (CodeElement element : code) {
      if (element instanceof Instruction instruction) {
        instructions.put(offset, instruction);
        offset += instruction.sizeInBytes();
      }
    }
    return instructions;
  }
}
