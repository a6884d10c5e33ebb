package io.polarj.platform.sim.mutation;

import static java.lang.constant.ConstantDescs.MTD_void;

import java.lang.classfile.CodeElement;
import java.lang.classfile.Instruction;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Selects instructions of one class, and creates the mutations of them.
 *
 * @param method includes its overloads and lambdas; empty for the whole class
 * @param target a call or field access as {@code Owner.member}, or an opcode such as {@code IFEQ}
 * @param occurrence which of the matches, from 1; 0 for all
 * @param comparison selects the next comparison of two integers after each match instead
 */
@NullMarked
public record Site(
    String className, String method, String target, int occurrence, boolean comparison) {
  /** {@code place} is {@code CLASS} or {@code CLASS#METHOD}, relative to {@code io.polarj}. */
  public static Site at(String place, String target) {
    String[] parts = (place + "#").split("#", -1);
    return new Site("io.polarj." + parts[0], parts[1], target, 0, false);
  }

  public Site only(int match) {
    return new Site(className, method, target, match, comparison);
  }

  /** Skips the call or field access. Its result is zero, false or null. */
  public Mutation omitted() {
    return yields(0);
  }

  public Mutation yields(boolean value) {
    return yields(value ? 1 : 0);
  }

  public Mutation yields(long value) {
    return new Mutation(this, (code, original) -> Changes.constant(code, original, value));
  }

  /** The comparison of the target's value finds its left side less (-1), equal or greater (1). */
  public Mutation comparesAs(int sign) {
    return new Mutation(
        new Site(className, method, target, occurrence, true),
        (code, original) -> Changes.comparison(code, original, sign));
  }

  /**
   * Calls a public static method instead. It takes the receiver, the arguments, and then the given
   * fields of the calling object, such as {@code core.loop}.
   */
  public Mutation replacedBy(Class<?> owner, String name, String... fields) {
    return new Mutation(
        this,
        (code, original) ->
            Changes.call(code, original, className, Changes.method(owner, name), fields));
  }

  /** Calls another method of the receiver, which has the same signature. */
  public Mutation calls(String name) {
    return new Mutation(
        this,
        (code, original) -> {
          InvokeInstruction call = (InvokeInstruction) original;
          Changes.invoke(code, call.owner().asInternalName(), name, call.typeSymbol());
        });
  }

  /** Adds a call of the calling object's method, which has no parameters and no result. */
  public Mutation followedBy(String name) {
    return new Mutation(
        this,
        (code, original) ->
            Changes.invoke(code.with(original).aload(0), className, name, MTD_void));
  }

  /** Returns the matches in one method. */
  List<Integer> positions(String methodName, List<CodeElement> code) {
    if (!method.isEmpty()
        && !methodName.equals(method)
        && !methodName.startsWith("lambda$" + method + "$")) {
      return List.of();
    }
    List<Integer> found = new ArrayList<>();
    boolean matched = false;
    for (int at = 0; at < code.size(); at++) {
      if (code.get(at) instanceof Instruction instruction) {
        Opcode opcode = instruction.opcode();
        matched |= nameOf(instruction).equals(target);
        if (matched
            && (!comparison || opcode == Opcode.LCMP || opcode.name().startsWith("IF_ICMP"))) {
          found.add(at);
          matched = false;
        }
      }
    }
    return found;
  }

  static String nameOf(Instruction instruction) {
    return switch (instruction) {
      case InvokeInstruction call ->
          call.owner().asSymbol().displayName() + "." + call.name().stringValue();
      case FieldInstruction field ->
          field.owner().asSymbol().displayName() + "." + field.name().stringValue();
      default -> instruction.opcode().name();
    };
  }
}
