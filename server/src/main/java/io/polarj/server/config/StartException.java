package io.polarj.server.config;

/**
 * A failure to start or to run a command. Its message is shown to the user without a stack trace.
 */
public sealed class StartException extends RuntimeException permits ConfigurationException {
  private static final long serialVersionUID = 1L;

  public StartException(String message) {
    super(message);
  }

  public StartException(String message, Throwable cause) {
    super(message, cause);
  }
}
