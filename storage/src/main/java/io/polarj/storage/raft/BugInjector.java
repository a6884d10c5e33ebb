package io.polarj.storage.raft;

import org.jspecify.annotations.NullMarked;

/**
 * The only way to switch on an {@link InjectedBug}. Production code has no implementation but
 * {@link #NONE}, which {@code ArchitectureTest} enforces. The method is not abstract, because a
 * lambda would escape that check.
 */
@NullMarked
public interface BugInjector {
  BugInjector NONE = new BugInjector() {};

  default boolean injects(InjectedBug bug) {
    return false;
  }
}
