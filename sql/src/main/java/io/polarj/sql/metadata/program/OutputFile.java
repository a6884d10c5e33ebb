package io.polarj.sql.metadata.program;

import io.polarj.engine.schema.CharacterSet;

/** The destination of SELECT ... INTO OUTFILE or DUMPFILE. */
public sealed interface OutputFile extends VariableTarget {
  String name();

  /** The bytes of all values, without any separator. */
  record Dump(String name) implements OutputFile {}

  /**
   * Delimited text. Each character of the delimiters stands for one byte.
   *
   * @param charset null to write each column in its own character set
   * @param quotesOnlyStrings whether OPTIONALLY precedes ENCLOSED BY
   */
  record Text(
      String name,
      CharacterSet charset,
      String fieldEnd,
      String quote,
      boolean quotesOnlyStrings,
      String escape,
      String lineStart,
      String lineEnd)
      implements OutputFile {}
}
