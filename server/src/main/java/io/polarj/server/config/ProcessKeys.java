package io.polarj.server.config;

import static io.polarj.server.config.ValueType.flag;
import static io.polarj.server.config.ValueType.host;
import static io.polarj.server.config.ValueType.integer;
import static io.polarj.server.config.ValueType.oneOf;
import static io.polarj.server.config.ValueType.size;
import static io.polarj.server.config.ValueType.text;

import io.polarj.platform.loop.IdleMode;
import java.io.File;
import org.jspecify.annotations.NullMarked;

/** The settings of the roles' processes and of the network between them. */
@NullMarked
public final class ProcessKeys {
  static final Subject SUBJECT = new Subject("Processes and network");

  public static final Setting<Long> PROCESS_HEAP =
      SUBJECT.declare(
          "process.heap",
          size(),
          "384M",
          "Base heap of each role's process under `up --processes` and on several hosts. Roles that handle data get more.");
  public static final Setting<String> LOOPS =
      SUBJECT.declare(
          "loops",
          oneOf("shared", "separate"),
          "shared",
          "Whether the storage roles of an embedded cluster share one event loop thread.");
  public static final Setting<IdleMode> LOOP_IDLE =
      SUBJECT.declare(
          "loop.idle",
          oneOf(IdleMode.class),
          "hybrid",
          "How an idle event loop waits. hybrid spins briefly and then sleeps; busy never sleeps.");
  public static final Setting<String> INTERNAL_HOST =
      SUBJECT.declare(
          "internal.host",
          host(),
          "127.0.0.1",
          "Address of the connections between roles. Fixed when the cluster is created.");
  public static final Setting<String> SECURITY_DIRECTORY =
      SUBJECT.declare(
          "security.directory",
          new ValueType<>("the path of a directory", text -> text, text -> new File(text).exists()),
          "",
          "This host's files from `polarj certs`, which turn on mutual TLS. If empty, the subdirectory security of the data directory is used if it exists.");
  public static final Setting<Transport> NET_TRANSPORT =
      SUBJECT.declare(
          "net.transport",
          oneOf(Transport.class),
          "tcp",
          "Transport between roles. It must be the same on all hosts.");
  public static final Setting<Integer> NET_CONNECTIONS =
      SUBJECT.declare(
          "net.connections", integer(1, 16), "2", "TCP connections from a node to each peer.");
  public static final Setting<Boolean> NET_HOST_SOCKETS =
      SUBJECT.declare(
          "net.host.sockets",
          flag(),
          "on",
          "Use Unix domain sockets instead of TCP between the processes of one host.");

  private ProcessKeys() {}
}
