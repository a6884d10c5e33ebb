package io.polarj.logstore.page;

import io.polarj.logstore.protocol.LogProbe;
import io.polarj.logstore.protocol.PageMessage.Outcome;
import io.polarj.platform.loop.EventLoop;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds a version of a page from its stored image and its pending changes. If the image is damaged
 * or missing, a peer's takes its place.
 *
 * <p>The changes are copied before the image is read. A checkpoint that runs meanwhile can then
 * only make the image newer, and changes up to the image's LSN are skipped.
 */
final class PageBuilder {
  /**
   * {@code page} is sealed, or empty unless found. {@code isStored} if the store has it as it is.
   */
  record Version(Outcome outcome, byte[] page, boolean isStored) {
    static Version without(Outcome outcome) {
      return new Version(outcome, new byte[0], false);
    }
  }

  private static final Logger LOG = LoggerFactory.getLogger(PageBuilder.class);

  private final EventLoop loop;
  private final PageFormat format;
  private final Pages pages;
  private final PendingChanges pending;
  private final PeerPages peers;
  private final Consumer<IOException> failed;
  private final Set<Long> damagedPageIds = new TreeSet<>();

  PageBuilder(
      EventLoop loop,
      PageFormat format,
      Pages pages,
      PendingChanges pending,
      PeerPages peers,
      Consumer<IOException> failed) {
    this.loop = loop;
    this.format = format;
    this.pages = pages;
    this.pending = pending;
    this.peers = peers;
    this.failed = failed;
  }

  /** The pages that the next checkpoint should rewrite. It removes those that it has. */
  Set<Long> damagedPageIds() {
    return damagedPageIds;
  }

  /** Checks a stored image, and remembers it for repair if it is damaged. */
  boolean verify(long pageId, byte[] image) {
    boolean intact = format.isValid(image, pageId);
    if (!intact && damagedPageIds.add(pageId)) {
      LOG.warn(
          "Stored page {} is damaged, and will be repaired from a peer", Long.toHexString(pageId));
    }
    return intact;
  }

  /** Builds the page as of the LSN. If only a newer version is left, that is TOO_OLD's page. */
  void build(long pageId, long lsn, Consumer<Version> done) {
    List<PageChange> changes = pending.of(pageId, lsn);
    long storedLsn = pending.storedLsn();
    if (!changes.isEmpty() && changes.getFirst().initializes()) {
      finish(new byte[format.pageBytes()], 0, false, changes, lsn, done);
      return;
    }
    pages.read(
        pageId,
        image -> {
          if (image.isEmpty() && changes.isEmpty()) {
            done.accept(Version.without(Outcome.ABSENT));
          } else if (image.isPresent() && verify(pageId, image.get())) {
            finish(image.get(), format.lsn(image.get()), true, changes, lsn, done);
          } else {
            buildFromPeer(pageId, storedLsn, changes, lsn, done);
          }
        });
  }

  /** A peer that has stored a change of the page and lacks the page has dropped its tablespace. */
  private void buildFromPeer(
      long pageId, long storedLsn, List<PageChange> changes, long lsn, Consumer<Version> done) {
    long provesDropLsn = changes.isEmpty() ? storedLsn : changes.getFirst().endLsn();
    peers.copy(
        0,
        pageId,
        pageId,
        reply -> reply.storedLsn() >= (reply.images().isEmpty() ? provesDropLsn : storedLsn),
        reply -> {
          if (reply.isEmpty()) {
            done.accept(Version.without(Outcome.UNAVAILABLE));
          } else if (reply.get().images().isEmpty()) {
            done.accept(Version.without(Outcome.ABSENT));
          } else {
            loop.reached(LogProbe.PAGE_FROM_PEER);
            byte[] image = reply.get().images().getFirst().page().clone();
            finish(image, format.lsn(image), false, changes, lsn, done);
          }
        });
  }

  private void finish(
      byte[] page,
      long imageLsn,
      boolean fromStore,
      List<PageChange> changes,
      long lsn,
      Consumer<Version> done) {
    boolean changed = false;
    try {
      for (PageChange change : changes) {
        if (change.endLsn() > imageLsn) {
          format.apply(page, change);
          changed = true;
        }
      }
    } catch (RuntimeException e) {
      failed.accept(new IOException("redo cannot be applied to its page: " + e.getMessage(), e));
      return;
    }
    if (changed) {
      format.seal(page);
    }
    done.accept(
        new Version(imageLsn > lsn ? Outcome.TOO_OLD : Outcome.FOUND, page, fromStore && !changed));
  }
}
