package io.polarj.pfs.fuse;

import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.volume.PfsVolume;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Promotes a read-only mount on request, one attempt at a time. Uses a separate thread, because
 * promotion may wait for a dead writer's lease and the kernel locks the root directory during
 * setxattr.
 */
final class Promotion {
  static final String READ_ONLY = "ro";
  static final String READ_WRITE = "rw";
  static final String PROMOTING = "promoting";

  private static final Logger LOG = LoggerFactory.getLogger(Promotion.class);

  private final PfsVolume volume;
  private Promoter promoter;
  private boolean promoting;
  private String refusal = "";

  Promotion(PfsVolume volume) {
    this.volume = volume;
  }

  synchronized void setPromoter(Promoter promoter) {
    this.promoter = promoter;
  }

  /** Returns the current state: {@code ro}, {@code rw} or {@code promoting}. */
  synchronized String access() {
    return promoting ? PROMOTING : volume.readOnly() ? READ_ONLY : READ_WRITE;
  }

  /** Returns why the last promotion failed, or an empty string. */
  synchronized String refusal() {
    return refusal;
  }

  /** Starts a promotion. Poll {@link #access} for the result. */
  synchronized void start(boolean takeOver) throws PfsException {
    if (promoter == null) {
      throw new PfsException(Errno.ENOTSUP, "this mount can't be promoted");
    }
    if (promoting) {
      throw new PfsException(Errno.EBUSY, "the mount is already being promoted");
    }
    Promoter current = promoter;
    promoting = true;
    refusal = "";
    Thread.ofPlatform().daemon().name("fuse-promotion").start(() -> ended(run(current, takeOver)));
  }

  private synchronized void ended(String why) {
    promoting = false;
    refusal = why;
  }

  private static String run(Promoter promoter, boolean takeOver) {
    try {
      promoter.promote(takeOver);
      return "";
    } catch (PfsException e) {
      LOG.info("Promotion refused: {}", e.getMessage());
      return e.errno() == Errno.EBUSY && !takeOver
          ? e.reason() + "; use `polarj pfs promote --take-over` to take the volume over"
          : e.reason();
    } catch (IOException | RuntimeException e) {
      LOG.error("Could not promote the mount", e);
      return String.valueOf(e.getMessage());
    }
  }
}
