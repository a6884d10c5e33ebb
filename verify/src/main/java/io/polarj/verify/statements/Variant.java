package io.polarj.verify.statements;

import java.util.function.UnaryOperator;

/**
 * The circumstances in which a history runs.
 *
 * @param collation the default of its database
 * @param settings the assignments with which each session begins
 * @param spelling rewrites each statement before it is sent
 */
public record Variant(String collation, String settings, UnaryOperator<String> spelling) {
  static final Variant REFERENCE =
      new Variant(
          "utf8mb4_0900_ai_ci",
          "NAMES utf8mb4 COLLATE utf8mb4_0900_ai_ci, time_zone = '+00:00', sql_mode = DEFAULT",
          UnaryOperator.identity());
}
