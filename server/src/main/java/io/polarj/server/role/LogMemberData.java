package io.polarj.server.role;

import io.polarj.engine.logservice.LogServiceSettings;
import io.polarj.logstore.protocol.Grant;
import io.polarj.logstore.protocol.Member;
import io.polarj.platform.loop.ThreadLoop;
import io.polarj.platform.net.Link;
import io.polarj.platform.net.Message;
import io.polarj.platform.net.Network;
import io.polarj.polarctrl.protocol.ServiceKind;
import io.polarj.server.config.Settings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * What a {@link LogMemberRole} runs on its directory. Only the role's worker thread calls the
 * methods that block.
 */
interface LogMemberData {
  /** {@code state} and {@code details} go into the role's report. */
  record Progress(String state, long storedLsn, long appliedLsn, Map<String, String> details) {
    static final String STARTING = "starting";
    static final Progress NONE = new Progress(STARTING, 0, 0, Map.of());
  }

  /**
   * The surroundings of a member. {@code failed} receives the error with which it stops by itself.
   */
  record Context(
      Path directory,
      ThreadLoop loop,
      Network network,
      Settings settings,
      LogServiceSettings log,
      Consumer<IOException> failed) {
    <T> T onLoop(Supplier<T> task) {
      return Await.done(
          "the loop of " + directory.getFileName(),
          CompletableFuture.supplyAsync(task, loop::execute),
          Duration.ofMinutes(1));
    }
  }

  ServiceKind kind();

  /** The members of this kind whose data the log needs. */
  List<Member> membersOf(Grant grant);

  /** Fills the empty directory. Blocks. */
  void create(long id) throws IOException;

  /** Starts the member if necessary, and passes it the grant if that names it. Blocks. */
  void run(long id, Optional<Grant> grant) throws IOException;

  /** Whether failed data may be erased although the grant still names it. Blocks. */
  boolean isDispensable(long id, Grant grant, CtrlLogDirectory directory) throws IOException;

  /** On the loop. */
  void onMessage(Link from, Message message);

  /** On the loop. */
  Progress progress();

  /** Stops the member if it runs. Blocks. */
  void stop() throws IOException;
}
