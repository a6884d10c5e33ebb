package io.polarj.testbed.support;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine;

/** Validates the arguments of a command. An invalid argument is reported as a usage error. */
public record Arguments(CommandLine command) {
  public void check(boolean valid, String message) {
    if (!valid) {
      throw new CommandLine.ParameterException(command, message);
    }
  }

  public int atLeast(int minimum, int value, String option) {
    check(value >= minimum, option + " must be at least " + minimum);
    return value;
  }

  public int between(int minimum, int maximum, int value, String option) {
    check(value >= minimum && value <= maximum, option + " must be " + minimum + " to " + maximum);
    return value;
  }

  /** Returns the constant with this name. Case is ignored, and a hyphen equals an underscore. */
  public <E extends Enum<E>> E choice(Class<E> type, String value, String option) {
    E[] constants = type.getEnumConstants();
    List<String> names = Arrays.stream(constants).map(e -> normalized(e.name())).toList();
    int position = names.indexOf(normalized(value));
    check(position >= 0, option + ": '" + value + "' is not one of " + String.join(", ", names));
    return constants[position];
  }

  /** Checks an output file before a run, so that the results are not lost afterwards. */
  public void checkWritable(Path file, String option) {
    Path parent = file.toAbsolutePath().getParent();
    check(
        !Files.isDirectory(file)
            && Files.isDirectory(parent)
            && Files.isWritable(Files.exists(file) ? file : parent),
        option + ": cannot write " + file + ". Name a file in an existing, writable directory.");
  }

  private static String normalized(String name) {
    return name.toLowerCase(Locale.ROOT).replace('-', '_');
  }
}
