package io.polarj.platform.sim.mutation;

import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.lang.classfile.instruction.OperatorInstruction;
import java.lang.constant.ConstantDescs;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.NullMarked;

/**
 * A one-line bug that follows from a class's bytecode: a negated condition, a boundary that moves
 * by one, an omitted call or assignment, or an addition that becomes a subtraction and vice versa.
 *
 * @param change such as {@code omit Lock.unlock}, with {@code #2} for the line's second such change
 * @param mutations several if the compiler has copied the line, as it does a {@code finally} block
 */
@NullMarked
public record GeneratedMutant(String className, int line, String change, List<Mutation> mutations) {
  /** A line that uses one of these only logs, or was added by the compiler. */
  private static final Set<String> IGNORED_LINES =
      Set.of(
          "Logger.debug",
          "Logger.info",
          "Logger.warn",
          "Logger.error",
          "Logger.isDebugEnabled",
          "Throwable.addSuppressed");

  private static final Map<String, String> NEGATED =
      symmetric("EQ", "NE", "LT", "GE", "GT", "LE", "IFNULL", "IFNONNULL");
  private static final Map<String, String> MOVED = symmetric("LT", "LE", "GT", "GE");
  private static final Map<String, String> INVERTED = symmetric("ADD", "SUB");

  private record Place(int line, String change) {}

  /** Returns all mutants of a class on the class path, in the order of its code. */
  public static List<GeneratedMutant> allOf(String className) {
    Map<Place, List<Mutation>> found = new LinkedHashMap<>();
    Map<String, Integer> occurrences = new HashMap<>();
    Set<Integer> ignored = new HashSet<>();
    byte[] bytes = Mutator.original(className).orElseThrow();
    for (MethodModel method : ClassFile.of().parse(bytes).methods()) {
      List<CodeElement> code = Mutator.elements(method);
      Map<String, Integer> inLine = new HashMap<>();
      int line = 0;
      for (int at = 0; at < code.size(); at++) {
        if (code.get(at) instanceof LineNumber number) {
          line = number.line();
          inLine.clear();
        } else if (code.get(at) instanceof Instruction instruction) {
          String target = Site.nameOf(instruction);
          Site site =
              new Site(className, "", target, occurrences.merge(target, 1, Integer::sum), false);
          if (IGNORED_LINES.contains(target)) {
            ignored.add(line);
          }
          for (var change : changes(method, code, at).entrySet()) {
            int nth = inLine.merge(change.getKey(), 1, Integer::sum);
            Place place = new Place(line, change.getKey() + (nth == 1 ? "" : " #" + nth));
            found
                .computeIfAbsent(place, _ -> new ArrayList<>())
                .add(new Mutation(site, change.getValue()));
          }
        }
      }
    }
    found.keySet().removeIf(place -> ignored.contains(place.line));
    return found.entrySet().stream()
        .map(e -> new GeneratedMutant(className, e.getKey().line, e.getKey().change, e.getValue()))
        .toList();
  }

  private static Map<String, BiConsumer<CodeBuilder, Instruction>> changes(
      MethodModel method, List<CodeElement> code, int at) {
    Map<String, BiConsumer<CodeBuilder, Instruction>> changes = new LinkedHashMap<>();
    String name = method.methodName().stringValue();
    if (name.equals("toString")
        || name.equals(ConstantDescs.CLASS_INIT_NAME)
        || (method.flags().has(AccessFlag.SYNTHETIC) && !name.startsWith("lambda$"))) {
      return changes;
    }
    BiConsumer<CodeBuilder, Instruction> omit =
        (out, original) -> Changes.constant(out, original, 0);
    switch (code.get(at)) {
      case BranchInstruction branch -> {
        NEGATED.forEach((from, to) -> {
          if (branch.opcode().name().endsWith(from)) {
            changes.put("negate", branchAs(from, to));
          }
        });
        MOVED.forEach((from, to) -> {
          if (branch.opcode().name().endsWith(from)) {
            changes.put("move boundary", branchAs(from, to));
          }
        });
      }
      case OperatorInstruction operator ->
          INVERTED.forEach((from, to) -> {
            if (operator.opcode().name().endsWith(from)) {
              Opcode inverse = renamed(operator, from, to);
              changes.put("invert sum", (out, _) -> out.with(OperatorInstruction.of(inverse)));
            }
          });
      case InvokeInstruction call when isStatement(call, code.get(at + 1)) ->
          changes.put("omit " + Site.nameOf(call), omit);
      case FieldInstruction field
          when field.opcode() == Opcode.PUTFIELD && !name.equals(ConstantDescs.INIT_NAME) ->
          changes.put("omit assignment to " + field.name(), omit);
      default -> {}
    }
    return changes;
  }

  private static boolean isStatement(InvokeInstruction call, CodeElement next) {
    boolean discarded =
        next instanceof Instruction pop
            && (pop.opcode() == Opcode.POP || pop.opcode() == Opcode.POP2);
    return (discarded || call.typeSymbol().returnType().equals(ConstantDescs.CD_void))
        && !call.name().equalsString(ConstantDescs.INIT_NAME)
        // The compiler adds this check to each method reference.
        && !call.name().equalsString("requireNonNull");
  }

  private static BiConsumer<CodeBuilder, Instruction> branchAs(String from, String to) {
    return (out, original) ->
        out.branch(renamed(original, from, to), ((BranchInstruction) original).target());
  }

  private static Opcode renamed(Instruction original, String suffix, String replacement) {
    String name = original.opcode().name();
    return Opcode.valueOf(name.substring(0, name.length() - suffix.length()) + replacement);
  }

  private static Map<String, String> symmetric(String... pairs) {
    Map<String, String> partners = new HashMap<>();
    for (int i = 0; i < pairs.length; i++) {
      partners.put(pairs[i], pairs[i ^ 1]);
    }
    return partners;
  }
}
