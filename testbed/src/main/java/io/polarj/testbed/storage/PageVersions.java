package io.polarj.testbed.storage;

import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Tracks the oldest and newest version that a read of each page may return. A page is a
 * single-writer register. A read must not return a version older than one that was acknowledged or
 * read before it began, nor newer than the last one sent before it ended. A write with an unknown
 * outcome counts as applied once a read has seen it. Thread-safe.
 */
final class PageVersions {
  private final AtomicLongArray sent;
  private final AtomicLongArray floor;

  PageVersions(int pages) {
    sent = new AtomicLongArray(pages);
    floor = new AtomicLongArray(pages);
  }

  int pages() {
    return sent.length();
  }

  /** Allocates the version of the next write. Only the page's writer may call this. */
  long send(int page) {
    return sent.incrementAndGet(page);
  }

  void acknowledged(int page, long version) {
    floor.accumulateAndGet(page, version, Math::max);
  }

  /** The oldest version that a read may return. Call this before sending the read. */
  long floor(int page) {
    return floor.get(page);
  }

  /** Checks a read that began at {@code floorBefore}. Returns the violation, or null. */
  String check(int page, long floorBefore, long version) {
    if (version < floorBefore) {
      String what = version == 0 ? "lost" : "stale";
      return what + ": version " + version + " although " + floorBefore + " was there before";
    }
    long newest = sent.get(page);
    if (version > newest) {
      return "made up: version " + version + " although only " + newest + " were sent";
    }
    acknowledged(page, version);
    return null;
  }
}
