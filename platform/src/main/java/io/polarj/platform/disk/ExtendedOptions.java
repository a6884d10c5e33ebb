package io.polarj.platform.disk;

import java.nio.file.CopyOption;
import java.nio.file.OpenOption;

/**
 * The JDK's file options from {@code com.sun.nio.file}. They are looked up by name, because javac
 * warns about every direct use of that package and the warning cannot be suppressed.
 */
public final class ExtendedOptions {
  /** Opens a file with O_DIRECT. */
  public static final OpenOption DIRECT = (OpenOption) constant("ExtendedOpenOption", "DIRECT");

  /** Lets an interrupt abort a copy. */
  public static final CopyOption INTERRUPTIBLE =
      (CopyOption) constant("ExtendedCopyOption", "INTERRUPTIBLE");

  private ExtendedOptions() {}

  private static Object constant(String type, String name) {
    try {
      return Class.forName("com.sun.nio.file." + type).getField(name).get(null);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("PolarJ needs a JDK with the module jdk.unsupported", e);
    }
  }
}
