package io.polarj.engine.logservice;

import io.polarj.engine.error.EngineException;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.redo.RedoGroup;
import io.polarj.logstore.protocol.Batch;
import io.polarj.logstore.protocol.Wire;
import io.polarj.platform.net.MessageReader;
import io.polarj.platform.net.MessageWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The bytes of a batch. A primary sends only groups. A standby also uses two other kinds, whose
 * first field is not the length of any group. Little-endian.
 *
 * <pre>
 * images:          u32 1, then per page: u64 page ID, u8 0, the page
 * partial groups:  u32 2, u32 count, that many u32 tablespace IDs, groups
 * </pre>
 *
 * @param images the pages of a base copy, each with the LSN that it has on the source
 * @param absentSpaceIds tablespaces that the source dropped before they were copied. Page servers
 *     skip their changes, for which they have no pages.
 */
record BatchContent(List<Image> images, Set<Integer> absentSpaceIds, List<RedoGroup> groups) {
  private static final int IMAGES = 1;
  private static final int PARTIAL_GROUPS = 2;

  /** Precedes the page of an image. No page operation has this code. */
  static final byte IMAGE_CODE = 0;

  static final int IMAGE_BYTES = 1 + PageLayout.PAGE_BYTES;

  /** {@code offset} is that of the code in the batch. */
  record Image(long pageId, int offset) {}

  /** Throws {@code Corruption} or {@code MalformedMessageException} if the batch is invalid. */
  static BatchContent of(Batch batch) {
    MessageReader in = new MessageReader(batch.redo());
    return switch (in.getInt()) {
      case IMAGES -> {
        List<Image> images = new ArrayList<>();
        while (in.remaining() > 0) {
          images.add(new Image(in.getLong(), in.position()));
          if (in.getRaw(IMAGE_BYTES)[0] != IMAGE_CODE) {
            throw new EngineException.Corruption("an image of a base copy is malformed");
          }
        }
        yield new BatchContent(images, Set.of(), List.of());
      }
      case PARTIAL_GROUPS ->
          new BatchContent(
              List.of(),
              Set.copyOf(Wire.getList(in, MessageReader::getInt)),
              RedoGroup.split(batch.startLsn(), in.getRaw(in.remaining())));
      default ->
          new BatchContent(List.of(), Set.of(), RedoGroup.split(batch.startLsn(), batch.redo()));
    };
  }

  static byte[] encodeGroups(byte[] groups, Set<Integer> absentSpaceIds) {
    if (absentSpaceIds.isEmpty()) {
      return groups;
    }
    MessageWriter out = new MessageWriter().putInt(PARTIAL_GROUPS);
    Wire.putList(out, List.copyOf(absentSpaceIds), (id, to) -> to.putInt(id));
    return out.putRaw(groups, 0, groups.length).toByteArray();
  }

  /** Begins a batch for {@link #putImage}. */
  static MessageWriter beginImages() {
    return new MessageWriter().putInt(IMAGES);
  }

  static void putImage(MessageWriter batch, long pageId, byte[] pages, int offset) {
    batch.putLong(pageId).putByte(IMAGE_CODE).putRaw(pages, offset, PageLayout.PAGE_BYTES);
  }
}
