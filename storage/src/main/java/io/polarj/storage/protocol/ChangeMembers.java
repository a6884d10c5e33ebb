package io.polarj.storage.protocol;

import java.util.List;
import java.util.Objects;

/**
 * Asks the leader to set the group's voters and learners. Answered by {@link ControlReply}: OK once
 * this membership is committed; CONFLICT, without effect, if the newest configuration is not {@code
 * basis}; BUSY while an earlier change is uncommitted or the new voter has not caught up.
 *
 * @param basis the {@link ChunkReport#configIndex} that the sender saw, so that a delayed request
 *     cannot undo a later change; {@link #ANY_BASIS} disables the check
 */
public record ChangeMembers(
    long requestId, ChunkId chunk, List<GroupMember> voters, List<GroupMember> learners, long basis)
    implements StorageMessage {
  public static final long ANY_BASIS = -1;

  public ChangeMembers {
    Objects.requireNonNull(chunk, "chunk");
    voters = List.copyOf(voters);
    learners = List.copyOf(learners);
  }

  public ChangeMembers(
      long requestId, ChunkId chunk, List<GroupMember> voters, List<GroupMember> learners) {
    this(requestId, chunk, voters, learners, ANY_BASIS);
  }
}
