package io.polarj.platform.disk;

/** Selects the I/O engine of a device. */
public enum DeviceMode {
  /** io_uring if the kernel and the loop support it, otherwise the file engine. */
  AUTO,
  /** Blocking calls on a few threads. */
  FILE,
  /** io_uring. Opening fails if it is unavailable. */
  URING;

  /** Parses the setting's value: {@code auto}, {@code file} or {@code uring}. */
  public static DeviceMode parse(String text) {
    return switch (text) {
      case "auto" -> AUTO;
      case "file" -> FILE;
      case "uring" -> URING;
      default ->
          throw new IllegalArgumentException(
              "device mode '" + text + "' is not one of auto, file or uring");
    };
  }
}
