package io.polarj.server.config;

import java.util.function.Supplier;

/** A mistake in the settings, topology or options of a start. Repeating the start cannot help. */
public final class ConfigurationException extends StartException {
  /** {@code EX_CONFIG} of sysexits.h. The systemd unit does not restart after it. */
  public static final int EXIT_CODE = 78;

  private static final long serialVersionUID = 1L;

  public ConfigurationException(String message) {
    super(message);
  }

  private ConfigurationException(StartException cause) {
    super(cause.getMessage(), cause);
  }

  /** Runs a step that only reads and validates configuration, and marks its refusal as such. */
  public static <T> T checking(Supplier<T> step) {
    try {
      return step.get();
    } catch (StartException e) {
      throw new ConfigurationException(e);
    }
  }
}
