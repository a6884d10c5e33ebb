package io.polarj.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.server.config.LogMemberSpec;
import io.polarj.server.config.NodeSpec;
import io.polarj.server.config.Settings;
import java.util.List;
import java.util.Properties;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
final class RoleJvmOptionsTest {
  private static final RoleSpec NODE =
      new RoleSpec.Node(new NodeSpec(0, 3406, 3406, true), 3407, true);
  private static final RoleSpec PROXY = new RoleSpec.Proxy(3505);
  private static final RoleSpec LOG_NODE =
      new RoleSpec.LogMember(new LogMemberSpec(LogMemberSpec.Kind.LOGNODE, 1));
  private static final String QUICK_COMPILER_ONLY = "-XX:TieredStopAtLevel=1";

  @Test
  void aNodeUsesG1EvenWithTheDefaultHeap() {
    assertThat(optionsWith().of(NODE)).contains("-Xmx1072m", "-XX:+UseG1GC");
  }

  @Test
  void largePoolsGetALargerHeap() {
    assertThat(optionsWith("buffer.pool.size", "63G", "replica.buffer.pool.size", "1G").of(NODE))
        .contains("-Xmx5120m");
  }

  @Test
  void otherRolesUseG1OnlyWithALargeHeap() {
    assertThat(optionsWith().of(PROXY)).contains("-Xmx1024m", "-XX:+UseSerialGC");
    assertThat(optionsWith("process.heap", "2G").of(PROXY)).contains("-XX:+UseG1GC");
  }

  @Test
  void theOptimizingCompilerIsOffWhereLogMembersFarOutnumberTheProcessors() {
    assertThat(logNodeOptions(9, 2)).contains(QUICK_COMPILER_ONLY);
    assertThat(logNodeOptions(9, 8)).doesNotContain(QUICK_COMPILER_ONLY);
    assertThat(logNodeOptions(3, 2)).doesNotContain(QUICK_COMPILER_ONLY);
  }

  @Test
  void polarCtrlRunsWithoutTheOptimizingCompiler() {
    assertThat(optionsWith().of(new RoleSpec.PolarCtrl())).contains(QUICK_COMPILER_ONLY);
  }

  @Test
  void aRoleInheritsTheSupervisorsTuningButNotItsHeapOrCompilerThreads() {
    String tuning = "-XX:+UseTransparentHugePages";
    List<String> supervisor = List.of("-Xmx3072m", tuning, "-XX:CICompilerCount=12");

    assertThat(new RoleJvmOptions(Settings.defaults(), 0, 2, supervisor).of(NODE))
        .contains(tuning)
        .doesNotContain("-Xmx3072m", "-XX:CICompilerCount=12");
  }

  private static List<String> logNodeOptions(int logMembers, int processors) {
    return new RoleJvmOptions(Settings.defaults(), logMembers, processors, List.of()).of(LOG_NODE);
  }

  private static RoleJvmOptions optionsWith(String... keysAndValues) {
    Properties properties = new Properties();
    for (int i = 0; i < keysAndValues.length; i += 2) {
      properties.setProperty(keysAndValues[i], keysAndValues[i + 1]);
    }
    return new RoleJvmOptions(Settings.of(properties), 0, 2, List.of());
  }
}
