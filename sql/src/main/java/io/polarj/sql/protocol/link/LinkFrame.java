package io.polarj.sql.protocol.link;

import io.netty.buffer.ByteBuf;
import io.polarj.engine.api.LogPosition;
import io.polarj.sql.protocol.packet.Compression;
import io.polarj.sql.protocol.packet.Discard;
import io.polarj.sql.session.FileExport;
import io.polarj.sql.session.transfer.StateChange;
import java.net.InetAddress;
import java.util.List;

/**
 * A message on a link, which carries one session between the proxy and one node.
 *
 * <p>The proxy sends {@link Open} and then one {@link Command} at a time. The node answers each
 * with any number of {@link Data} frames and one {@link Report}, so the proxy never parses a
 * result. A link that begins with {@link Signal#WANT_POSITION} has no session, and only repeats
 * that request.
 */
public sealed interface LinkFrame {
  enum Purpose {
    /** Authenticate a new client on the primary. */
    LOGIN,
    /** Continue a session on the primary. */
    HOME,
    /** Continue a session on a replica, for reads. */
    OFFLOAD
  }

  enum Outcome {
    DONE,
    /** The command had no effect. Only the primary can run it. */
    NEEDS_PRIMARY,
    /** The command had no effect. This node cannot run it at the moment. */
    UNAVAILABLE,
    /** Only the first statements of the command have run. */
    REROUTE,
    /** The node runs no more commands, including one that is on its way. */
    LEAVING,
    /** The command had no effect. It is a report, which the proxy asked the node to decline. */
    REPORT
  }

  /**
   * What the proxy must know to route the next command.
   *
   * @param holdsNode whether a transaction or table lock is open
   * @param withholds whether some session state exists only on this node
   * @param readOnly whether the next transaction may run on a replica
   * @param strict whether the session may read at that level. Release 0.4 never reports it, and
   *     does not understand the frames with a commit position.
   * @param declinesReports whether the node understands {@link Command#declineReport}, which
   *     release 0.4 would take for {@code aside}
   * @param restrictsReads whether the node understands {@link Command#restricted}, which release
   *     0.5 ignores
   * @param restartable whether the session can continue on another node without its open
   *     transaction and its cursors
   * @param receiptPosition precedes all later commits; NONE unless the node accepts {@link Ticket}s
   * @param clientReplays whether the client needs a {@code ReplayGuard}. Release 0.6 never says so.
   * @param holdsReceipt whether the node expects {@link Signal#HAS_REPLY}, which release 0.6 does
   *     not know
   */
  record Status(
      boolean holdsNode,
      boolean withholds,
      boolean autocommit,
      boolean readOnly,
      int waitTimeoutSeconds,
      int maxPacketBytes,
      boolean strict,
      boolean declinesReports,
      boolean restrictsReads,
      boolean restartable,
      Position receiptPosition,
      boolean clientReplays,
      boolean holdsReceipt) {}

  /**
   * Identifies a command within its session, so that it takes effect at most once (P1).
   *
   * @param number rises with each command of the client
   * @param lostAfter NONE, or a position before an attempt whose reply was lost
   * @param transactionLost whether the client still believes in a transaction that no node has
   * @param rowsSent whether the client has rows of a lost attempt, so that only an error can follow
   * @param announcesCommit whether {@link Signal#COMMIT} must precede the command's first commit
   * @param exports the files that earlier attempts may have left
   */
  record Ticket(
      long number,
      Position lostAfter,
      boolean transactionLost,
      boolean rowsSent,
      boolean announcesCommit,
      List<FileExport> exports) {
    public static final Ticket NONE = new Ticket(0, Position.NONE, false, false, false, List.of());

    /** See {@link Progress}. The proxy must have that before a receipt replaces the last one. */
    public Ticket next() {
      return new Ticket(number + 1, Position.NONE, false, false, true, List.of());
    }

    public boolean present() {
      return number != 0;
    }

    public boolean retry() {
      return !lostAfter.equals(Position.NONE);
    }
  }

  /**
   * The first frame of a session's link. {@code tls}: whether the proxy offers TLS to clients.
   * {@code compression}: whether it knows {@link StartCompression}, which that of release 0.2 does
   * not. {@code sessionKey}: identifies the session among those of all proxies; 0 from a proxy of
   * release 0.5. {@code suspension}: the token of a {@link Suspended} transaction to claim, or 0.
   */
  record Open(
      Purpose purpose,
      long connectionId,
      InetAddress client,
      boolean tls,
      List<StateChange> state,
      boolean compression,
      long sessionKey,
      long suspension)
      implements LinkFrame {}

  /**
   * Precedes {@link Outcome#LEAVING} inside a transaction. The token is 0 if that is lost. The next
   * primary confirms a claim with {@link Status#holdsNode}.
   */
  record Suspended(long token) implements LinkFrame {}

  /**
   * The client compresses from now on, and expects that of all bytes after the next {@link Data}.
   */
  record StartCompression(Compression compression) implements LinkFrame {}

  /** The command is about to create or publish a file. The proxy records and returns the frame. */
  record Export(FileExport file) implements LinkFrame {}

  /**
   * The only frame of a link that asks for the outcome of a lost session's last command. The
   * primary answers with {@link Signal#REPLY_LOST}, {@link Signal#TRANSACTION_COMMITTED}, {@link
   * Signal#NOT_COMMITTED} or {@link Signal#OUTCOME_UNKNOWN}.
   */
  record Inquiry(long sessionKey, Ticket ticket) implements LinkFrame {}

  /** The only frame of a link that interrupts an offloaded statement. */
  record Cancel(long connectionId) implements LinkFrame {}

  /**
   * A packet from the client, preceded by the state changes that other nodes have made.
   *
   * @param aside whether a replica has the session's read-only transaction open
   * @param declineReport whether an expensive first statement returns as {@link Outcome#REPORT}
   * @param restricted whether the primary must return the command as {@link Outcome#NEEDS_PRIMARY}
   *     where a replica would, so that the proxy may repeat it after a failover
   * @param latestCommit a position that was requested after the packet arrived, or NONE
   */
  record Command(
      ByteBuf payload,
      int sequence,
      Discard discard,
      boolean aside,
      boolean declineReport,
      boolean restricted,
      List<StateChange> changes,
      Position latestCommit,
      Ticket ticket)
      implements LinkFrame {}

  /** Covers every commit acknowledged before its request; NONE unless the primary has its lease. */
  record Position(long lsn, long timeline) implements LinkFrame {
    public static final Position NONE = of(LogPosition.NONE);

    /** The receipt position of a standby, which accepts tickets but commits nothing. */
    public static final Position NO_COMMITS = new Position(1, 0);

    public static Position of(LogPosition position) {
      return new Position(position.lsn(), position.timeline());
    }

    public LogPosition inLog() {
      return new LogPosition(lsn, timeline);
    }
  }

  /** Tells the primary's process list of a slow read on a replica. Null text marks its end. */
  record Activity(String node, String sql, long elapsedMillis) implements LinkFrame {}

  /**
   * Bytes for the client. The {@code last} ones wait for the {@link Report}, so that a client never
   * has a reply whose state changes the proxy lacks.
   *
   * @param rowSequence if the bytes end with a row that an error may follow, its packet's number
   */
  record Data(ByteBuf bytes, boolean last, int rowSequence) implements LinkFrame {
    public static final int NO_ROW = -1;

    /** The bytes end inside a row, or elsewhere in a result where no error may follow. */
    public static final int MID_ROW = -2;

    public Data(ByteBuf bytes, boolean last) {
      this(bytes, last, NO_ROW);
    }
  }

  /**
   * The end of a command.
   *
   * @param endedTransaction whether a command that ran aside has committed implicitly
   * @param rest the payload to run in place of an unfinished command, or null to run all of it
   */
  record Report(
      Outcome outcome,
      Status status,
      List<StateChange> changes,
      boolean endedTransaction,
      byte[] rest,
      int restSequence)
      implements LinkFrame {
    public Report(Outcome outcome, Status status, List<StateChange> changes) {
      this(outcome, status, changes, false, null, 0);
    }
  }

  /**
   * The end of a statement that is not its command's last. The node continues with the rest, as if
   * the proxy had sent that with the next ticket. The rest consists of the first {@code
   * headerBytes} and the last {@code restBytes} of the command.
   */
  record Progress(Report report, int headerBytes, int restBytes) implements LinkFrame {}

  enum Signal implements LinkFrame {
    /** The node needs the client's next packet, for a login or LOAD DATA LOCAL. */
    WANT_PACKET,
    /** The client's next bytes start a TLS handshake. */
    START_TLS,
    /** KILL QUERY has hit the session while it was idle on this node. */
    INTERRUPTED,
    /** From the proxy: this link is no longer needed. From the node: the session has ended. */
    CLOSE,
    /** The proxy asks the primary for a {@link Position}. */
    WANT_POSITION,
    /**
     * From the node: the command is about to have an effect without a receipt. From the proxy: it
     * will not repeat the command.
     */
    SIDE_EFFECT,
    /** The node can neither answer a retried command nor run it again. */
    OUTCOME_UNKNOWN,
    /** The command is about to commit. The proxy returns it, after all earlier frames. */
    COMMIT,
    /** A retried command has committed, but its reply and its changes of the session are lost. */
    REPLY_LOST,
    /** The command has committed nothing and never will. The files of its ticket are removed. */
    NOT_COMMITTED,
    /** The command has committed the open transaction, and has had no other durable effect. */
    TRANSACTION_COMMITTED,
    /**
     * Like {@link #SIDE_EFFECT}, but inside a function or trigger. Those cannot commit, so a
     * receipt still shows the statement's outcome.
     */
    NESTED_EFFECT,
    /**
     * The proxy has the replies to all commands so far, and will look up none of their receipts.
     */
    HAS_REPLY
  }
}
