package io.polarj.backup.schedule;

import org.jspecify.annotations.NullMarked;

/** How a scheduled command has ended. */
@NullMarked
public sealed interface JobResult {
  JobResult SUCCEEDED = new Succeeded();

  record Succeeded() implements JobResult {}

  /** {@code reason} is one line for {@code polarj status}. */
  record Failed(String reason) implements JobResult {}
}
