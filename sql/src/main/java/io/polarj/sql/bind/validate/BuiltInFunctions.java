package io.polarj.sql.bind.validate;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** The sorted names of the built-in functions, from which the manual's list is generated. */
public final class BuiltInFunctions {
  /** Excludes the library's internal functions and its operators that are symbols. */
  private static final Pattern IDENTIFIER = Pattern.compile("[A-Z][A-Z0-9_]*");

  private static final Set<String> OPERATORS = Set.of("DIV", "XOR");

  private BuiltInFunctions() {}

  public static List<String> scalar() {
    return FunctionTable.INSTANCE
        .names()
        .filter(IDENTIFIER.asMatchPredicate())
        .filter(name -> !OPERATORS.contains(name) && !Expressions.AGGREGATES.contains(name))
        .distinct()
        .sorted()
        .toList();
  }

  public static List<String> aggregate() {
    return Expressions.AGGREGATES.stream().sorted().toList();
  }

  public static List<String> window() {
    return Expressions.WINDOW_FUNCTIONS.stream().sorted().toList();
  }
}
