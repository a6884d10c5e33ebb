package io.polarj.pfs.volume.fsck;

import java.util.List;

/**
 * The result of fsck.
 *
 * @param usedBlocks the blocks used by files and metadata slots. The rest of {@code blocks} is
 *     free; a volume has no bitmap that could disagree
 */
public record FsckReport(
    List<Finding> findings, long files, long directories, long usedBlocks, long blocks) {
  public FsckReport {
    findings = List.copyOf(findings);
  }

  /** How a finding can be repaired. */
  public enum Cure {
    /** Repaired without loss, or would be with {@code --repair}. */
    WHOLE,
    /** Repaired to a consistent state, but the named data is lost. */
    LOSS,
    /** Not repairable. The text gives the remedy. */
    NONE
  }

  /** One inconsistency. */
  public record Finding(String what, Cure cure) {
    @Override
    public String toString() {
      return switch (cure) {
        case WHOLE -> what;
        case LOSS -> what + " [loss]";
        case NONE -> what + " [not repairable]";
      };
    }
  }

  public boolean clean() {
    return findings.isEmpty();
  }

  /** Whether any finding is not repairable. */
  public boolean hopeless() {
    return findings.stream().anyMatch(finding -> finding.cure() == Cure.NONE);
  }
}
