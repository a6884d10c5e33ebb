package io.polarj.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.server.config.StartException;
import io.polarj.server.role.Networks;
import io.polarj.server.role.Role;
import io.polarj.server.route.Handoff;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongConsumer;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
final class RunningRolesTest {
  private static final RoleSpec HEALTHY = new RoleSpec.PolarCtrl();
  private static final RoleSpec FAILS_ONCE = new RoleSpec.PolarSwitch();

  private final List<String> running = new CopyOnWriteArrayList<>();

  @Test
  void repeatedStartLaunchesOnlyTheRoleThatFailed() {
    List<RoleSpec> specs = List.of(HEALTHY, FAILS_ONCE);
    try (RunningRoles roles = new RunningRoles(new RecordingLauncher())) {
      assertThatThrownBy(() -> roles.start(specs)).isInstanceOf(StartException.class);

      assertThat(roles.start(specs))
          .map(Role::describe)
          .containsExactly(HEALTHY.name(), FAILS_ONCE.name());
      assertThat(running).containsExactly(HEALTHY.name(), FAILS_ONCE.name());
    }
    assertThat(running).isEmpty();
  }

  private final class RecordingLauncher implements Launcher {
    private final AtomicBoolean failed = new AtomicBoolean();

    @Override
    public Role launch(RoleSpec spec, LongConsumer onExit) {
      if (spec.equals(FAILS_ONCE) && !failed.getAndSet(true)) {
        throw new StartException("the port is in use");
      }
      running.add(spec.name());
      return new Role() {
        @Override
        public String describe() {
          return spec.name();
        }

        @Override
        public void close() {
          running.remove(spec.name());
        }
      };
    }

    @Override
    public Networks networks() {
      throw new AssertionError("these roles use no network");
    }

    @Override
    public Handoff handoff() {
      return Handoff.NONE;
    }
  }
}
