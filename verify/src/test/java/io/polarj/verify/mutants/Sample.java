package io.polarj.verify.mutants;

import io.polarj.platform.sim.mutation.GeneratedMutant;
import io.polarj.platform.sim.mutation.Mutation;
import io.polarj.platform.sim.mutation.Mutator;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * A seeded sample of the mutants in recovery, transactions, locks, purge, replication and the
 * proxy's failover. A mutant's number is its index.
 *
 * @param population the number of mutants that the sample was drawn from
 */
@NullMarked
record Sample(Path root, List<GeneratedMutant> mutants, int population) {
  /** The modules with mutants. Their tests run first. */
  static final List<String> MODULES = List.of("engine", "replication", "proxy");

  private static final Pattern CLASSES =
      Pattern.compile(
          "io\\.polarj\\.(engine\\.(recovery|trx|lock)|replication|proxy\\.routing)\\..*"
              + "|.*\\.(PageRecovery|RecoveredTransactions|TablePurge|TableUndo)(\\$.*)?");

  static boolean covers(String className) {
    return CLASSES.matcher(className).matches();
  }

  static Sample draw(Path root, long seed, int size) throws IOException {
    List<GeneratedMutant> all = new ArrayList<>();
    for (String module : MODULES) {
      Path classes = root.resolve(module).resolve("target/classes");
      try (Stream<Path> files = Files.walk(classes)) {
        files
            .map(file -> classes.relativize(file).toString())
            .filter(file -> file.endsWith(".class"))
            .map(file -> file.replaceAll("\\.class$", "").replace('/', '.'))
            .filter(Sample::covers)
            .sorted()
            .forEach(name -> all.addAll(GeneratedMutant.allOf(name)));
      }
    }
    Collections.shuffle(all, new Random(seed));
    List<GeneratedMutant> drawn =
        all.stream()
            .limit(size)
            .sorted(
                Comparator.comparing(GeneratedMutant::className)
                    .thenComparingInt(GeneratedMutant::line))
            .toList();
    return new Sample(root, drawn, all.size());
  }

  /** Returns the changed classes by name. Each holds all of its mutants, behind their switches. */
  Map<String, byte[]> classes() {
    Map<Mutation, Integer> numbers = new LinkedHashMap<>();
    for (int number = 0; number < mutants.size(); number++) {
      for (Mutation mutation : mutants.get(number).mutations()) {
        numbers.put(mutation, number);
      }
    }
    ClassDesc switches = ClassDesc.of(Switches.class.getName());
    return Mutator.apply(
        List.copyOf(numbers.keySet()),
        (code, mutation) ->
            code.loadConstant(numbers.get(mutation))
                .invokestatic(switches, "isOn", MethodTypeDesc.ofDescriptor("(I)Z")));
  }

  /** Names a mutant by its line's text, so that the name survives changes to other lines. */
  String describe(GeneratedMutant mutant) {
    String outermost = mutant.className().replaceAll("\\$.*", "");
    String module = outermost.split("\\.", -1)[2];
    Path source = root.resolve(module + "/src/main/java/" + outermost.replace('.', '/') + ".java");
    try {
      String text = Files.readAllLines(source).get(mutant.line() - 1).strip();
      return outermost.substring("io.polarj.".length()) + ": " + mutant.change() + " in " + text;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
