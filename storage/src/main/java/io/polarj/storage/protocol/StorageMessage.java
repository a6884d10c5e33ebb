package io.polarj.storage.protocol;

import io.polarj.platform.net.Message;

/** The messages of the ChunkServer's client and control protocol. */
public sealed interface StorageMessage extends Message
    permits WriteRequest,
        WriteFromMemory,
        WriteReply,
        DiscardRequest,
        ReadRequest,
        ReadReply,
        ReadIndexRequest,
        ReadIndexReply,
        FollowerRead,
        LocateBlocks,
        BlockOffsets,
        CreateChunk,
        DeleteChunk,
        FenceEpoch,
        ChangeMembers,
        TransferLeadership,
        ChangeSnapshots,
        NameSnapshots,
        DetachChunk,
        AcceptLoss,
        MergeSurvivors,
        ScrubDisk,
        GrowDisk,
        GrowDiskReply,
        ControlReply,
        DiskShares,
        NodeHeartbeat,
        NodeHeartbeatReply {}
