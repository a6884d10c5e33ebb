package io.polarj.polarctrl.topology;

/**
 * The result of an election. An appointment only permits an attempt: the node becomes the primary
 * by raising the volume's epoch from {@code afterEpoch}, which at most one node can do.
 *
 * @param term increases with every election
 * @param node the appointed node, or the previous one while the post is vacant
 * @param incarnation of the appointed node; 0 while the post is vacant
 */
public record Appointment(long term, String node, long incarnation, long afterEpoch) {
  public boolean vacant() {
    return incarnation == 0;
  }

  public boolean names(Member member) {
    return !vacant() && node.equals(member.name()) && incarnation == member.incarnation();
  }
}
