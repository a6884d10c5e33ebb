package io.polarj.platform.sim.mutation;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Applies mutations to class files. Every site refers to the original code, and must exist. */
@NullMarked
public final class Mutator {
  private record Position(MethodModel method, int element) {}

  private Mutator() {}

  /** Returns the changed classes by name, with every mutation always in effect. */
  public static Map<String, byte[]> apply(List<Mutation> mutations) {
    return apply(mutations, (code, _) -> code.iconst_1());
  }

  /** {@code guard} emits the code that decides at run time whether a mutation is in effect. */
  public static Map<String, byte[]> apply(
      List<Mutation> mutations, BiConsumer<CodeBuilder, Mutation> guard) {
    Map<String, byte[]> classes = new HashMap<>();
    mutations.stream()
        .collect(Collectors.groupingBy(mutation -> mutation.site().className()))
        .forEach((name, some) -> classes.put(name, mutate(name, some, guard)));
    return classes;
  }

  private static byte[] mutate(
      String name, List<Mutation> mutations, BiConsumer<CodeBuilder, Mutation> guard) {
    byte[] bytes = original(name).orElseThrow(() -> missing(mutations.getFirst().site()));
    ClassModel type = ClassFile.of().parse(bytes);
    Map<Position, List<Mutation>> targets = new HashMap<>();
    for (Mutation mutation : mutations) {
      for (Position position : find(type, mutation.site())) {
        targets.computeIfAbsent(position, _ -> new ArrayList<>()).add(mutation);
      }
    }
    BiConsumer<CodeBuilder, MethodModel> body =
        (code, method) -> {
          int at = 0;
          for (CodeElement element : elements(method)) {
            Label end = code.newLabel();
            for (Mutation mutation : targets.getOrDefault(new Position(method, at++), List.of())) {
              guard.accept(code, mutation);
              code.ifThen(mutated -> {
                mutation.change().accept(mutated, (Instruction) element);
                mutated.goto_(end);
              });
            }
            code.with(element).labelBinding(end);
          }
        };
    return ClassFile.of()
        .transformClass(
            type,
            (out, member) -> {
              if (member instanceof MethodModel method
                  && targets.keySet().stream().anyMatch(target -> target.method == method)) {
                int flags = method.flags().flagsMask();
                out.withMethodBody(
                    method.methodName(),
                    method.methodType(),
                    flags,
                    code -> body.accept(code, method));
              } else {
                out.with(member);
              }
            });
  }

  private static List<Position> find(ClassModel type, Site site) {
    List<Position> all = new ArrayList<>();
    for (MethodModel method : type.methods()) {
      site.positions(method.methodName().stringValue(), elements(method))
          .forEach(at -> all.add(new Position(method, at)));
    }
    if (all.size() < Math.max(1, site.occurrence())) {
      throw missing(site);
    }
    return site.occurrence() == 0 ? all : List.of(all.get(site.occurrence() - 1));
  }

  static List<CodeElement> elements(MethodModel method) {
    return method.code().map(CodeModel::elementList).orElse(List.of());
  }

  private static IllegalStateException missing(Site site) {
    return new IllegalStateException(site + " does not exist; adapt its mutant to the code");
  }

  /** Reads a class from the class path. */
  public static Optional<byte[]> original(String name) {
    try (InputStream in =
        ClassLoader.getSystemResourceAsStream(name.replace('.', '/') + ".class")) {
      return in == null ? Optional.empty() : Optional.of(in.readAllBytes());
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the class " + name, e);
    }
  }
}
