package io.polarj.engine.logservice;

import io.polarj.engine.buffer.Tablespaces;
import io.polarj.engine.page.PageBytes;
import io.polarj.engine.page.PageId;
import io.polarj.engine.replay.BaseCopy;
import io.polarj.logstore.page.PageClient;
import io.polarj.logstore.protocol.Grant;
import io.polarj.logstore.protocol.Member;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Reads every page from each page server and compares the copies, while the database may be
 * changing. A server repairs the damaged pages that these reads meet, so the findings are valid
 * pages that differ, and servers that cannot supply a page. Calls block.
 */
final class CopyComparison implements AutoCloseable {
  private static final int PAGES_PER_READ = 64;

  private final LogConnection connection;
  private final long startLsn;
  private final List<Member> servers;
  private final List<String> findings = new ArrayList<>();

  /** Confined to the loop. */
  private final Map<Member, PageClient> clients = new HashMap<>();

  CopyComparison(LogConnection connection) throws IOException {
    this.connection = connection;
    this.startLsn = LogSurvey.run(connection).endLsn();
    this.servers = new ArrayList<>(members());
  }

  private List<Member> members() throws IOException {
    Grant grant = connection.directory.grant().orElseThrow(LogStorage::unknownLog);
    return grant.layout().pageServers();
  }

  /** Returns at most one finding per file and per server. */
  List<String> run(List<BaseCopy.DataFile> files) throws IOException {
    for (BaseCopy.DataFile file : files) {
      compare(file);
    }
    return findings;
  }

  private void compare(BaseCopy.DataFile file) throws IOException {
    for (int first = 0; first < file.pages(); first += PAGES_PER_READ) {
      long firstPageId = PageId.of(file.spaceId(), first);
      int count = (int) Math.min(PAGES_PER_READ, file.pages() - first);
      Map<Member, byte[][]> newest = read(firstPageId, count, startLsn, Long.MAX_VALUE);
      for (int i = 0; i < count; i++) {
        Map<Member, byte[]> copies = column(newest, i);
        if (!areEqual(copies) && !agreeAtOneLsn(firstPageId + i, copies)) {
          return;
        }
      }
    }
  }

  /**
   * Reads the page again as of its newest copy, because the servers apply redo independently.
   * Returns false if the rest of its file need not be compared.
   */
  private boolean agreeAtOneLsn(long pageId, Map<Member, byte[]> newest) throws IOException {
    long lsn = newest.values().stream().mapToLong(CopyComparison::lsn).reduce(startLsn, Math::max);
    Map<Member, byte[]> copies = column(read(pageId, 1, lsn, lsn), 0);
    copies.values().removeIf(page -> lsn(page) > lsn || ReleasedPage.matches(pageId, page));
    if (areEqual(copies)) {
      return true;
    }
    if (!isDropped(PageId.space(pageId))) {
      List<String> versions = new ArrayList<>();
      copies.forEach((server, page) -> versions.add(server.address() + " has " + describe(page)));
      findings.add(
          "the page servers differ in page %d of %s: %s; stop the one that deviates and remove its directory"
              .formatted(
                  PageId.pageNo(pageId),
                  Tablespaces.path(PageId.space(pageId)),
                  String.join(", ", versions)));
    }
    return false;
  }

  /** Each server removes a dropped tablespace at its own checkpoint. */
  private boolean isDropped(int spaceId) throws IOException {
    return read(PageId.of(spaceId, 0), 1, startLsn, Long.MAX_VALUE).values().stream()
        .anyMatch(header -> header[0].length == 0);
  }

  /** A server that fails is not asked again. */
  private Map<Member, byte[][]> read(long firstPageId, int count, long notBeforeLsn, long atLsn)
      throws IOException {
    Map<Member, CompletableFuture<byte[][]>> requests = new LinkedHashMap<>();
    for (Member server : servers) {
      requests.put(
          server,
          connection.requestPages(() -> client(server), firstPageId, count, notBeforeLsn, atLsn));
    }
    Map<Member, byte[][]> pages = new LinkedHashMap<>();
    for (Member server : requests.keySet()) {
      try {
        pages.put(server, connection.awaitPages(requests.get(server)));
      } catch (IOException e) {
        servers.remove(server);
        if (members().contains(server)) {
          findings.add(
              "the page server at %s does not supply %s; it is down, behind or being seeded, see `polarj status`"
                  .formatted(server.address(), Tablespaces.path(PageId.space(firstPageId))));
        }
      }
    }
    return pages;
  }

  private PageClient client(Member server) {
    return clients.computeIfAbsent(server, _ -> connection.newClient(List.of(server)));
  }

  private static Map<Member, byte[]> column(Map<Member, byte[][]> pages, int index) {
    Map<Member, byte[]> copies = new LinkedHashMap<>();
    pages.forEach((server, images) -> copies.put(server, images[index]));
    return copies;
  }

  private static boolean areEqual(Map<Member, byte[]> copies) {
    byte[] any = copies.values().stream().findAny().orElse(null);
    return copies.values().stream().allMatch(page -> Arrays.equals(page, any));
  }

  private static long lsn(byte[] page) {
    return page.length == 0 ? 0 : RedoPageFormat.INSTANCE.lsn(page);
  }

  private static String describe(byte[] page) {
    return page.length == 0
        ? "none"
        : "LSN %d and checksum %08x"
            .formatted(lsn(page), PageBytes.checksum(MemorySegment.ofArray(page)));
  }

  @Override
  public void close() {
    connection.loop.execute(() -> clients.values().forEach(PageClient::close));
  }
}
