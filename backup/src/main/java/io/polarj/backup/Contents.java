package io.polarj.backup;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.polarj.engine.instance.ColdReferences;
import io.polarj.engine.redo.RedoGroup;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The blocks of a backup. They are kept apart from the manifest, so that listing stays cheap.
 *
 * @param redo blocks of whole groups, from the checkpoint to the end of the snapshot's log
 */
record Contents(List<Extent> extents, List<String> redo) {
  static Contents read(Repository repository, Manifest backup) throws IOException {
    return repository.readJson(Repository.blockKey(backup.contents()), Contents.class);
  }

  /**
   * Replays the backup's redo, which begins at the LSN. Of its pages, only the metadata is read.
   */
  ColdReferences coldReferences(Repository repository, long startLsn) throws IOException {
    Map<Long, Extent> byPage =
        extents.stream().collect(Collectors.toMap(Extent::firstPageId, extent -> extent));
    ColdReferences references =
        new ColdReferences(
            first -> byPage.containsKey(first) ? byPage.get(first).read(repository) : new byte[0]);
    ReadAhead blocks =
        new ReadAhead(repository, redo.stream().map(Repository::blockKey).iterator());
    long lsn = startLsn;
    for (int i = 0; i < redo.size(); i++) {
      for (RedoGroup group : RedoGroup.split(lsn, blocks.next())) {
        references.apply(group);
        lsn = group.endLsn();
      }
    }
    return references;
  }

  byte[] encode() throws IOException {
    return new ObjectMapper().writeValueAsBytes(this);
  }
}
