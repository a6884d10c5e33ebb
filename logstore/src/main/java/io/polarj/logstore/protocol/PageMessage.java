package io.polarj.logstore.protocol;

import io.polarj.platform.net.Message;
import java.util.List;

/** The messages to and from page servers. Any of them may be lost, duplicated or reordered. */
public sealed interface PageMessage extends Message {
  /** The LSN in the replies of a server that is not seeded or refuses a copy. */
  long NO_LSN = -1;

  /** A message to a page server. Another server at the same address ignores it. */
  sealed interface Request extends PageMessage {
    long serverId();
  }

  /** The result of a {@link GetPage}. Encoded by ordinal. */
  enum Outcome {
    FOUND,
    /** No redo up to the LSN has created the page, or its tablespace was dropped. */
    ABSENT,
    /**
     * The version has been overwritten, because the primary released it. The reply has the oldest
     * one left.
     */
    TOO_OLD,
    /** The server is being seeded, behind, overloaded or damaged. Another may have the page. */
    UNAVAILABLE
  }

  /**
   * Asks for the page as of {@code atLsn}. The caller guarantees that the page did not change
   * between the two LSNs, so the server waits only until it has reached {@code notBeforeLsn}.
   */
  record GetPage(long serverId, long requestId, long pageId, long notBeforeLsn, long atLsn)
      implements Request {}

  /** {@code page} is empty unless the outcome is FOUND or TOO_OLD. */
  record PageReply(long requestId, Outcome outcome, byte[] page) implements PageMessage {}

  /**
   * The primary's guarantee that no reader needs a page as of an LSN below the horizon. A deposed
   * primary no longer knows the readers, so a server heeds only the newest writer.
   *
   * @param urgent whether the log nodes are filling up, and the server should store its redo soon
   */
  record ReleaseVersions(long serverId, long writerEpoch, long horizonLsn, boolean urgent)
      implements Request {}

  /**
   * Asks a peer for its stored pages within a range of IDs, both inclusive. The peer refuses unless
   * it knows a grant of at least that epoch.
   */
  record CopyPages(long serverId, long requestId, long epoch, long firstPageId, long lastPageId)
      implements Request {}

  /** A stored page with its checksum. */
  record Image(long pageId, byte[] page) {}

  /**
   * The first stored pages of the range, in order.
   *
   * @param storedLsn each page has at least the changes up to this LSN, unless it is NO_LSN
   * @param coveredPageId the reply has all pages of the range up to this ID
   */
  record Copied(long requestId, long storedLsn, long coveredPageId, List<Image> images)
      implements PageMessage {}

  /** Asks for a {@link ServerStatus}. */
  record InquireServer(long serverId) implements Request {}

  /**
   * Both LSNs are NO_LSN until the server is seeded. {@code seededPages} shows that progress.
   * {@code damaged} if it knows of a page that it has yet to repair.
   */
  record ServerStatus(
      long serverId,
      long storedLsn,
      long appliedLsn,
      long seededPages,
      boolean outOfSpace,
      boolean damaged)
      implements PageMessage {}
}
