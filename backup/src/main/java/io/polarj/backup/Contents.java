package io.polarj.backup;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.List;

/**
 * The blocks of a backup. They are kept apart from the manifest, so that listing stays cheap.
 *
 * @param redo blocks of whole groups, from the checkpoint to the end of the snapshot's log
 */
record Contents(List<Extent> extents, List<String> redo) {
  static Contents read(Repository repository, Manifest backup) throws IOException {
    return repository.readJson(Repository.blockKey(backup.contents()), Contents.class);
  }

  byte[] encode() throws IOException {
    return new ObjectMapper().writeValueAsBytes(this);
  }
}
