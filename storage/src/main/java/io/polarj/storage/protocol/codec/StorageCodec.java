package io.polarj.storage.protocol.codec;

import static io.polarj.storage.protocol.codec.StorageFields.chunk;
import static io.polarj.storage.protocol.codec.StorageFields.label;
import static io.polarj.storage.protocol.codec.StorageFields.members;
import static io.polarj.storage.protocol.codec.StorageFields.newestSnapshot;
import static io.polarj.storage.protocol.codec.StorageFields.origin;
import static io.polarj.storage.protocol.codec.StorageFields.payload;
import static io.polarj.storage.protocol.codec.StorageFields.putChunk;
import static io.polarj.storage.protocol.codec.StorageFields.putLabel;
import static io.polarj.storage.protocol.codec.StorageFields.putMembers;
import static io.polarj.storage.protocol.codec.StorageFields.putOrigin;
import static io.polarj.storage.protocol.codec.StorageFields.putText;
import static io.polarj.storage.protocol.codec.StorageFields.require;
import static io.polarj.storage.protocol.codec.StorageFields.status;
import static io.polarj.storage.protocol.codec.StorageFields.text;

import io.polarj.platform.net.MalformedMessageException;
import io.polarj.platform.net.Message;
import io.polarj.platform.net.MessageCodec;
import io.polarj.platform.net.MessageReader;
import io.polarj.platform.net.MessageWriter;
import io.polarj.storage.protocol.AcceptLoss;
import io.polarj.storage.protocol.BlockOffsets;
import io.polarj.storage.protocol.ChangeMembers;
import io.polarj.storage.protocol.ChangeSnapshots;
import io.polarj.storage.protocol.ControlReply;
import io.polarj.storage.protocol.CreateChunk;
import io.polarj.storage.protocol.DeleteChunk;
import io.polarj.storage.protocol.DetachChunk;
import io.polarj.storage.protocol.DiscardRequest;
import io.polarj.storage.protocol.DiskShares;
import io.polarj.storage.protocol.FenceEpoch;
import io.polarj.storage.protocol.FollowerRead;
import io.polarj.storage.protocol.GrowDisk;
import io.polarj.storage.protocol.GrowDiskReply;
import io.polarj.storage.protocol.LocateBlocks;
import io.polarj.storage.protocol.MergeSurvivors;
import io.polarj.storage.protocol.NameSnapshots;
import io.polarj.storage.protocol.NodeHeartbeat;
import io.polarj.storage.protocol.NodeHeartbeatReply;
import io.polarj.storage.protocol.ReadIndexReply;
import io.polarj.storage.protocol.ReadIndexRequest;
import io.polarj.storage.protocol.ReadReply;
import io.polarj.storage.protocol.ReadRequest;
import io.polarj.storage.protocol.ScrubDisk;
import io.polarj.storage.protocol.StorageLimits;
import io.polarj.storage.protocol.StorageMessage;
import io.polarj.storage.protocol.TransferLeadership;
import io.polarj.storage.protocol.WriteFromMemory;
import io.polarj.storage.protocol.WriteReply;
import io.polarj.storage.protocol.WriteRequest;
import java.util.Arrays;

/**
 * Encodes the ChunkServer's client and control protocol, with type IDs from 0x0100. Fields are
 * little-endian and in record order, and texts and arrays have an int length prefix. Decoding
 * checks every bound in {@link StorageLimits} and rejects trailing bytes. Stateless and
 * thread-safe.
 */
public final class StorageCodec implements MessageCodec {
  public static final int TYPE_BASE = 0x0100;
  private static final int WRITE_REQUEST = TYPE_BASE + 1;
  private static final int WRITE_REPLY = TYPE_BASE + 2;
  private static final int READ_REQUEST = TYPE_BASE + 3;
  private static final int READ_REPLY = TYPE_BASE + 4;
  private static final int CREATE_CHUNK = TYPE_BASE + 5;
  private static final int DELETE_CHUNK = TYPE_BASE + 6;
  private static final int FENCE_EPOCH = TYPE_BASE + 7;
  private static final int CHANGE_MEMBERS = TYPE_BASE + 8;
  private static final int CONTROL_REPLY = TYPE_BASE + 9;
  private static final int NODE_HEARTBEAT = TYPE_BASE + 10;
  private static final int NODE_HEARTBEAT_REPLY = TYPE_BASE + 11;
  private static final int DISCARD_REQUEST = TYPE_BASE + 32;
  private static final int CHANGE_SNAPSHOTS = TYPE_BASE + 33;
  private static final int DETACH_CHUNK = TYPE_BASE + 34;
  private static final int ACCEPT_LOSS = TYPE_BASE + 35;
  private static final int NAME_SNAPSHOTS = TYPE_BASE + 36;
  private static final int TRANSFER_LEADERSHIP = TYPE_BASE + 37;
  private static final int SCRUB_DISK = TYPE_BASE + 38;
  private static final int MERGE_SURVIVORS = TYPE_BASE + 39;
  private static final int PATCH_REQUEST = TYPE_BASE + 40;
  private static final int GROW_DISK = TYPE_BASE + 48;
  private static final int GROW_DISK_REPLY = TYPE_BASE + 49;
  private static final int LOCATE_BLOCKS = TYPE_BASE + 50;
  private static final int BLOCK_OFFSETS = TYPE_BASE + 51;
  private static final int READ_INDEX_REQUEST = TYPE_BASE + 52;
  private static final int READ_INDEX_REPLY = TYPE_BASE + 53;
  private static final int FOLLOWER_READ = TYPE_BASE + 54;
  private static final int SHARED_HEARTBEAT_REPLY = TYPE_BASE + 55;
  private static final int DISK_SHARES = TYPE_BASE + 56;

  @Override
  public boolean handles(Class<? extends Message> type) {
    return StorageMessage.class.isAssignableFrom(type);
  }

  @Override
  public int typeBase() {
    return TYPE_BASE;
  }

  @Override
  public int encode(Message message, MessageWriter out) {
    return switch ((StorageMessage) message) {
      case WriteRequest m -> {
        putChunk(out, m.chunk());
        out.putLong(m.epoch()).putLong(m.clientId()).putLong(m.sequence());
        out.putLong(m.oldestPending()).putLong(m.offset()).putBytes(m.payload());
        out.putInt(m.snapshot());
        yield m.patch() ? PATCH_REQUEST : WRITE_REQUEST;
      }
      case WriteFromMemory m -> {
        putChunk(out, m.chunk());
        out.putLong(m.epoch()).putLong(m.clientId()).putLong(m.sequence());
        out.putLong(m.oldestPending()).putLong(m.offset()).putBytes(m.payload());
        out.putInt(m.snapshot());
        yield WRITE_REQUEST;
      }
      case DiscardRequest m -> {
        putChunk(out, m.chunk());
        out.putLong(m.epoch()).putLong(m.clientId()).putLong(m.sequence());
        out.putLong(m.oldestPending()).putLong(m.offset()).putInt(m.length());
        out.putInt(m.snapshot());
        yield DISCARD_REQUEST;
      }
      case WriteReply m -> {
        putChunk(out, m.chunk());
        out.putLong(m.clientId()).putLong(m.sequence()).putByte(m.status().code());
        out.putInt(m.leaderHint()).putLong(m.epochOrIndex());
        putText(out, m.message());
        out.putInt(m.snapshot());
        yield WRITE_REPLY;
      }
      case ReadRequest m -> {
        putChunk(out, m.chunk());
        out.putLong(m.requestId()).putLong(m.offset()).putInt(m.length()).putInt(m.snapshot());
        yield READ_REQUEST;
      }
      case ReadReply m -> {
        putChunk(out, m.chunk());
        out.putLong(m.requestId()).putByte(m.status().code()).putInt(m.leaderHint());
        out.putBytes(m.payload());
        putText(out, m.message());
        out.putInt(m.snapshot());
        yield READ_REPLY;
      }
      case ReadIndexRequest m -> {
        putChunk(out, m.chunk());
        out.putLong(m.requestId());
        yield READ_INDEX_REQUEST;
      }
      case ReadIndexReply m -> {
        putChunk(out, m.chunk());
        out.putLong(m.requestId()).putLong(m.incarnation()).putLong(m.term()).putLong(m.index());
        yield READ_INDEX_REPLY;
      }
      case FollowerRead m -> {
        putChunk(out, m.chunk());
        out.putLong(m.requestId()).putLong(m.offset()).putInt(m.length());
        out.putLong(m.incarnation()).putLong(m.term()).putLong(m.index());
        yield FOLLOWER_READ;
      }
      case LocateBlocks m -> {
        putChunk(out, m.chunk());
        out.putInt(m.firstBlock());
        yield LOCATE_BLOCKS;
      }
      case BlockOffsets m -> {
        putChunk(out, m.request().chunk());
        out.putInt(m.request().firstBlock()).putInt(m.offsets().length);
        Arrays.stream(m.offsets()).forEach(out::putLong);
        yield BLOCK_OFFSETS;
      }
      case CreateChunk m -> {
        out.putLong(m.requestId());
        putChunk(out, m.chunk());
        out.putLong(m.chunkBytes()).putLong(m.epoch());
        putMembers(out, m.members());
        putLabel(out, m.volume());
        out.putLong(m.generation());
        putOrigin(out, m.origin());
        yield CREATE_CHUNK;
      }
      case DeleteChunk m -> {
        out.putLong(m.requestId());
        putChunk(out, m.chunk());
        out.putLong(m.upToGeneration());
        yield DELETE_CHUNK;
      }
      case FenceEpoch m -> {
        out.putLong(m.requestId());
        putChunk(out, m.chunk());
        out.putLong(m.epoch());
        yield FENCE_EPOCH;
      }
      case ChangeMembers m -> {
        out.putLong(m.requestId());
        putChunk(out, m.chunk());
        putMembers(out, m.voters());
        putMembers(out, m.learners());
        out.putLong(m.basis());
        yield CHANGE_MEMBERS;
      }
      case TransferLeadership m -> {
        out.putLong(m.requestId());
        putChunk(out, m.chunk());
        out.putInt(m.successor());
        yield TRANSFER_LEADERSHIP;
      }
      case GrowDisk m -> {
        out.putInt(m.node()).putLong(m.bytes());
        yield GROW_DISK;
      }
      case GrowDiskReply m -> {
        out.putLong(m.formerBytes()).putLong(m.bytes()).putString(m.error());
        yield GROW_DISK_REPLY;
      }
      case ScrubDisk m -> {
        out.putInt(m.node());
        yield SCRUB_DISK;
      }
      case DetachChunk m -> {
        out.putLong(m.requestId());
        putChunk(out, m.chunk());
        yield DETACH_CHUNK;
      }
      case AcceptLoss m -> {
        out.putLong(m.requestId());
        putChunk(out, m.chunk());
        yield ACCEPT_LOSS;
      }
      case MergeSurvivors m -> {
        out.putLong(m.requestId());
        putChunk(out, m.chunk());
        putMembers(out, m.survivors());
        yield MERGE_SURVIVORS;
      }
      case ChangeSnapshots m -> {
        out.putLong(m.requestId());
        putChunk(out, m.chunk());
        out.putByte(m.action().code()).putInt(m.snapshot()).putInt(m.number());
        yield CHANGE_SNAPSHOTS;
      }
      case NameSnapshots m -> {
        out.putLong(m.requestId());
        putChunk(out, m.chunk());
        SnapshotNameCodec.put(out, m.names());
        yield NAME_SNAPSHOTS;
      }
      case ControlReply m -> {
        out.putLong(m.requestId()).putInt(m.node());
        putChunk(out, m.chunk());
        out.putByte(m.status().code()).putInt(m.leaderHint());
        putText(out, m.message());
        yield CONTROL_REPLY;
      }
      case NodeHeartbeat m -> {
        HeartbeatCodec.put(out, m);
        yield NODE_HEARTBEAT;
      }
      case NodeHeartbeatReply m -> {
        out.putLong(m.clusterId()).putLong(m.beat());
        putMembers(out, m.nodes());
        yield m.shared() ? SHARED_HEARTBEAT_REPLY : NODE_HEARTBEAT_REPLY;
      }
      case DiskShares m -> {
        HeartbeatCodec.put(out, m);
        yield DISK_SHARES;
      }
    };
  }

  @Override
  public Message decode(int typeId, MessageReader in) {
    Message message;
    try {
      message = decodeBody(typeId, in);
    } catch (IllegalArgumentException e) {
      throw new MalformedMessageException("message type " + typeId + ": " + e.getMessage());
    }
    if (in.remaining() != 0) {
      throw new MalformedMessageException(
          "message type " + typeId + ": " + in.remaining() + " trailing bytes");
    }
    return message;
  }

  private static long[] offsets(MessageReader in) {
    int count = StorageFields.limited(in.getCount(Long.BYTES), LocateBlocks.BLOCKS, "offsets");
    long[] offsets = new long[count];
    Arrays.setAll(offsets, _ -> in.getLong());
    return offsets;
  }

  private static Message decodeBody(int typeId, MessageReader in) {
    return switch (typeId) {
      case WRITE_REQUEST, PATCH_REQUEST ->
          new WriteRequest(
              chunk(in),
              in.getLong(),
              in.getLong(),
              in.getLong(),
              in.getLong(),
              in.getLong(),
              payload(in, StorageLimits.MAX_WRITE_BYTES),
              in.getInt(),
              typeId == PATCH_REQUEST);
      case DISCARD_REQUEST ->
          new DiscardRequest(
              chunk(in),
              in.getLong(),
              in.getLong(),
              in.getLong(),
              in.getLong(),
              in.getLong(),
              in.getInt(),
              in.getInt());
      case WRITE_REPLY ->
          new WriteReply(
              chunk(in),
              in.getLong(),
              in.getLong(),
              status(in),
              in.getInt(),
              in.getLong(),
              text(in),
              newestSnapshot(in));
      case READ_REQUEST ->
          new ReadRequest(chunk(in), in.getLong(), in.getLong(), in.getInt(), in.getInt());
      case READ_REPLY ->
          new ReadReply(
              chunk(in),
              in.getLong(),
              status(in),
              in.getInt(),
              payload(in, StorageLimits.MAX_READ_BYTES),
              text(in),
              newestSnapshot(in));
      case READ_INDEX_REQUEST -> new ReadIndexRequest(chunk(in), in.getLong());
      case READ_INDEX_REPLY ->
          new ReadIndexReply(chunk(in), in.getLong(), in.getLong(), in.getLong(), in.getLong());
      case FOLLOWER_READ ->
          new FollowerRead(
              chunk(in),
              in.getLong(),
              in.getLong(),
              in.getInt(),
              in.getLong(),
              in.getLong(),
              in.getLong());
      case LOCATE_BLOCKS -> new LocateBlocks(chunk(in), in.getInt());
      case BLOCK_OFFSETS -> new BlockOffsets(new LocateBlocks(chunk(in), in.getInt()), offsets(in));
      case CREATE_CHUNK ->
          new CreateChunk(
              in.getLong(),
              chunk(in),
              in.getLong(),
              in.getLong(),
              members(in, StorageLimits.MAX_MEMBERS),
              label(in),
              in.getLong(),
              origin(in));
      case DELETE_CHUNK -> new DeleteChunk(in.getLong(), chunk(in), in.getLong());
      case FENCE_EPOCH -> new FenceEpoch(in.getLong(), chunk(in), in.getLong());
      case CHANGE_MEMBERS ->
          new ChangeMembers(
              in.getLong(),
              chunk(in),
              members(in, StorageLimits.MAX_MEMBERS),
              members(in, StorageLimits.MAX_MEMBERS),
              in.getLong());
      case TRANSFER_LEADERSHIP -> new TransferLeadership(in.getLong(), chunk(in), in.getInt());
      case GROW_DISK -> new GrowDisk(in.getInt(), in.getLong());
      case GROW_DISK_REPLY -> new GrowDiskReply(in.getLong(), in.getLong(), in.getString());
      case SCRUB_DISK -> new ScrubDisk(in.getInt());
      case DETACH_CHUNK -> new DetachChunk(in.getLong(), chunk(in));
      case ACCEPT_LOSS -> new AcceptLoss(in.getLong(), chunk(in));
      case MERGE_SURVIVORS ->
          new MergeSurvivors(in.getLong(), chunk(in), members(in, StorageLimits.MAX_MEMBERS));
      case CHANGE_SNAPSHOTS ->
          new ChangeSnapshots(
              in.getLong(),
              chunk(in),
              require(ChangeSnapshots.Action.ofCode(in.getByte()), "action"),
              in.getInt(),
              in.getInt());
      case NAME_SNAPSHOTS ->
          new NameSnapshots(in.getLong(), chunk(in), SnapshotNameCodec.names(in));
      case CONTROL_REPLY ->
          new ControlReply(in.getLong(), in.getInt(), chunk(in), status(in), in.getInt(), text(in));
      case NODE_HEARTBEAT -> HeartbeatCodec.heartbeat(in);
      case DISK_SHARES -> HeartbeatCodec.shares(in);
      case NODE_HEARTBEAT_REPLY, SHARED_HEARTBEAT_REPLY ->
          new NodeHeartbeatReply(
              in.getLong(),
              in.getLong(),
              members(in, StorageLimits.MAX_NODES),
              typeId == SHARED_HEARTBEAT_REPLY);
      default -> throw new MalformedMessageException("unknown storage message type " + typeId);
    };
  }
}
