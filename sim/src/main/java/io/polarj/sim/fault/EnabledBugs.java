package io.polarj.sim.fault;

import io.polarj.storage.raft.BugInjector;
import io.polarj.storage.raft.InjectedBug;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Switches on these bugs in simulated storage. */
@NullMarked
public record EnabledBugs(Set<InjectedBug> bugs) implements BugInjector {
  @Override
  public boolean injects(InjectedBug bug) {
    return bugs.contains(bug);
  }
}
