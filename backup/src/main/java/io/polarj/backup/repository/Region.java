package io.polarj.backup.repository;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.polarj.engine.page.PageId;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/**
 * Up to 1 GiB of a file in a backup. Its extents are listed in a block of their own, so a command
 * holds only a few lists at a time, and backups share the lists of unchanged regions.
 *
 * @param pages the length, which format 1 rounds up to whole extents
 * @param list the block that lists the extents; null in format 1
 * @param inline the extents in format 1; otherwise null
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Region(long firstPageId, int pages, String list, List<Extent> inline) {
  public static final int PAGES = 1024 * Extent.PAGES;

  private static final int HASH_BYTES = 32;

  /** The first page of the region that holds this one. */
  static long startOf(long pageId) {
    return pageId & -PAGES;
  }

  public int spaceId() {
    return PageId.space(firstPageId);
  }

  /** The number of the file's pages up to the end of this region. */
  long endPageNo() {
    return Integer.toUnsignedLong(PageId.pageNo(firstPageId)) + pages;
  }

  /** For each extent: u8 whether it has a delta, its hash, and if so its base and its delta. */
  public static byte[] encode(List<Extent> extents) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    for (Extent extent : extents) {
      out.write(extent.delta() == null ? 0 : 1);
      out.writeBytes(HexFormat.of().parseHex(extent.hash()));
      if (extent.delta() != null) {
        out.writeBytes(HexFormat.of().parseHex(extent.base() + extent.delta()));
      }
    }
    return out.toByteArray();
  }

  /** Returns the extents in order. */
  public List<Extent> read(Repository repository) throws IOException {
    if (list == null) {
      return inline;
    }
    ByteBuffer in = ByteBuffer.wrap(repository.readBlock(list));
    List<Extent> extents = new ArrayList<>();
    for (long pageId = firstPageId; pageId < firstPageId + pages; pageId += Extent.PAGES) {
      boolean hasDelta = in.get() != 0;
      String hash = readHash(in);
      extents.add(
          hasDelta
              ? new Extent(pageId, hash, readHash(in), readHash(in))
              : new Extent(pageId, hash, hash, null));
    }
    return extents;
  }

  private static String readHash(ByteBuffer in) {
    byte[] hash = new byte[HASH_BYTES];
    in.get(hash);
    return HexFormat.of().formatHex(hash);
  }
}
