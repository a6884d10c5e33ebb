package io.polarj.polarctrl.view;

import java.util.List;

/**
 * The volumes that can be rebuilt from the ChunkServers' reports.
 *
 * @param applied whether any of them has been rebuilt
 * @param problems the obstacles, each with its remedy
 */
public record RecoveryView(boolean applied, List<RecoveredVolume> volumes, List<String> problems) {
  /**
   * A volume as it would be rebuilt.
   *
   * @param possible whether no problem concerns it
   * @param unavailable its chunks that will not serve yet
   */
  public record RecoveredVolume(
      long id,
      String name,
      long sizeBytes,
      long targetBytes,
      long chunkBytes,
      int replicas,
      int chunks,
      long epoch,
      boolean possible,
      int unavailable) {}

  public RecoveryView {
    volumes = List.copyOf(volumes);
    problems = List.copyOf(problems);
  }
}
