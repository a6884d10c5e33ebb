package io.polarj.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** A block of code on a page of the manual. The language of an indented block is empty. */
@NullMarked
record CodeBlock(String language, String text) {
  private static final Pattern BLOCK =
      Pattern.compile("(?m)^ *```(\\w*)\n((?s:.*?))^ *```|(?<=\n\n) {4,}[^ `\n].*");

  static List<CodeBlock> of(Path page) throws IOException {
    return BLOCK
        .matcher(Files.readString(page))
        .results()
        .map(block ->
            block.group(1) == null
                ? new CodeBlock("", block.group())
                : new CodeBlock(block.group(1), block.group(2).stripTrailing().stripIndent()))
        .toList();
  }

  boolean isRunnable() {
    return Set.of("sh", "sql", "properties").contains(language);
  }

  boolean contains(String part) {
    return text.contains(part);
  }
}
