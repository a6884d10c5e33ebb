package io.polarj.testbed.campaign;

import io.polarj.server.config.StartException;
import io.polarj.testbed.support.Programs;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** An injected fault. */
@NullMarked
public interface ActiveFault {
  ActiveFault ENDS_BY_ITSELF = () -> {};

  /** Removes the cause, as the environment or a service manager would. */
  void end() throws IOException;

  /** Both faults, which end in the reverse order. */
  default ActiveFault and(ActiveFault later) {
    return () -> {
      later.end();
      end();
    };
  }

  /** The processes keep their sockets open, but do not respond. */
  static ActiveFault freeze(List<ProcessHandle> processes) {
    if (processes.stream().noneMatch(ProcessHandle::isAlive)) {
      throw new StartException("the process to freeze has exited; see its log");
    }
    Programs.signal("STOP", processes);
    return () -> Programs.signal("CONT", processes);
  }

  /** Kills a role that its supervisor restarts. */
  static ActiveFault crash(ProcessHandle role) {
    Programs.signal("KILL", role.pid());
    return ENDS_BY_ITSELF;
  }
}
