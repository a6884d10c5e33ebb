package io.polarj.polarctrl.view;

import java.util.List;

/**
 * The volumes that can be rebuilt from the ChunkServers' reports.
 *
 * @param applied whether they have been rebuilt
 * @param problems the obstacles, each with its remedy
 */
public record RecoveryView(boolean applied, List<RecoveredVolume> volumes, List<String> problems) {
  /** A volume as it would be rebuilt. It is {@code possible} if no problem concerns it. */
  public record RecoveredVolume(
      long id,
      String name,
      long sizeBytes,
      long targetBytes,
      long chunkBytes,
      int replicas,
      int chunks,
      long epoch,
      boolean possible) {}

  public RecoveryView {
    volumes = List.copyOf(volumes);
    problems = List.copyOf(problems);
  }
}
