package io.polarj.polarctrl.state.placement;

import java.util.Comparator;
import java.util.List;

/**
 * The number of a chunk's other replicas that share a node's host, its zone and its rack. Less is
 * better, and the three are compared in that order.
 */
public record DomainOverlap(int onHost, int inZone, int inRack)
    implements Comparable<DomainOverlap> {
  private static final Comparator<DomainOverlap> ORDER =
      Comparator.comparingInt(DomainOverlap::onHost)
          .thenComparingInt(DomainOverlap::inZone)
          .thenComparingInt(DomainOverlap::inRack);

  public static DomainOverlap of(FailureDomain place, List<FailureDomain> others) {
    int onHost = 0;
    int inZone = 0;
    int inRack = 0;
    for (FailureDomain other : others) {
      onHost += other.host().equals(place.host()) ? 1 : 0;
      inZone += other.zone().equals(place.zone()) ? 1 : 0;
      inRack += other.rack().equals(place.rack()) ? 1 : 0;
    }
    return new DomainOverlap(onHost, inZone, inRack);
  }

  @Override
  public int compareTo(DomainOverlap other) {
    return ORDER.compare(this, other);
  }
}
