package io.polarj.server.ctl;

import com.fasterxml.jackson.databind.JsonNode;
import io.polarj.platform.disk.ByteSize;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Formats admin API responses as human-readable text. */
final class CtlViews {
  private static final String DIVERGENT_REPLICA_UNKNOWN =
      """
      ! chunk %1$s: replicas differ in %2$d blocks, though each is intact.
        The log of node %3$d lists the blocks and nodes. Determine which replica is wrong,
        then rebuild it from the others: polarj ctl rebuild %1$s NODE --yes
      """;
  private static final String DIVERGENT_REPLICA_KNOWN =
      """
      ! chunk %1$s: the replica on node %4$d differs in %2$d blocks from all others, which agree.
        It is rebuilt from them once they are healthy, at most once a day, unless
        ctrl.remake = off. To rebuild it now: polarj ctl rebuild %1$s %4$d --yes
      """;

  private CtlViews() {}

  static String cluster(JsonNode c) {
    StringBuilder text = new StringBuilder();
    text.append(
        String.format(
            Locale.ROOT,
            "nodes   %d up, %d suspect, %d lost%n"
                + "chunks  %d: %d healthy, %d degraded, %d under-replicated, %d unavailable%n"
                + "disks   %s, %s used, %s provisioned for volumes%n"
                + "plans   %d open, at most %d run at once; %d replicas wait to be moved%n",
            c.path("up").asInt(),
            c.path("suspect").asInt(),
            c.path("lost").asInt(),
            c.path("chunks").asInt(),
            c.path("healthy").asInt(),
            c.path("degraded").asInt(),
            c.path("underReplicated").asInt(),
            c.path("unavailable").asInt(),
            ByteSize.format(c.path("diskBytes").asLong()),
            ByteSize.format(c.path("usedBytes").asLong()),
            ByteSize.format(c.path("promisedBytes").asLong()),
            c.path("openPlans").asInt(),
            c.path("mostMoves").asInt(),
            c.path("waiting").asInt()));
    if (c.path("promisedBytes").asLong() > c.path("diskBytes").asLong()) {
      text.append("! the volumes can outgrow the disks; add ChunkServers before they fill up\n");
    }
    if (c.path("leftovers").asInt() > 0) {
      text.append(c.path("leftovers").asInt()).append(" orphaned replicas await deletion\n");
    }
    if (c.path("differing").asInt() > 0) {
      text.append("! replicas of ").append(c.path("differing").asInt());
      text.append(" chunks differ though each is intact; see `polarj ctl chunks`\n");
    }
    return text + moveBlocker(c);
  }

  /** Returns a line that explains why pending moves cannot start, or an empty string. */
  static String moveBlocker(JsonNode cluster) {
    String message = cluster.path("message").asText("");
    return message.isEmpty() ? "" : "! " + message + "\n";
  }

  static String nodes(JsonNode nodes) {
    TextTable table =
        new TextTable(
            "NODE",
            "STATE",
            "ADMIN",
            "DOMAIN",
            "ADDRESS",
            "DISK",
            "FREE",
            "OF",
            "PROMISED",
            "REPLICAS",
            "LEADS",
            "READS/S",
            "WRITES/S",
            "DRAINED");
    for (JsonNode n : nodes) {
      int total = n.path("drainTotal").asInt();
      int left = n.path("replicas").asInt();
      boolean draining = n.path("admin").asText().equals("DRAINING");
      table.row(
          n.path("node").asInt(),
          n.path("state").asText(),
          n.path("admin").asText(),
          n.path("failureDomain").asText(),
          n.path("address").asText(),
          n.path("disk").asText(),
          ByteSize.format(n.path("freeBytes").asLong()),
          ByteSize.format(n.path("totalBytes").asLong()),
          ByteSize.format(n.path("promisedBytes").asLong()),
          left,
          n.path("leads").asInt(),
          rate(n.path("io").path("readsPerSecond")),
          rate(n.path("io").path("writesPerSecond")),
          draining ? TextTable.bar(drained(total, left)) : "");
    }
    return table + diskMessages(nodes);
  }

  /** Formats the ChunkServers' disk metrics. Latencies are 99th percentiles. */
  static String disks(JsonNode nodes) {
    TextTable table =
        new TextTable(
            "NODE",
            "DISK",
            "FREE",
            "READ US",
            "WRITE US",
            "FLUSH US",
            "ERRORS",
            "LOG USED",
            "DAMAGED",
            "REPAIRED",
            "OPEN",
            "DIFFERENT",
            "VERIFIED");
    for (JsonNode n : nodes) {
      JsonNode m = n.path("metrics");
      table.row(
          n.path("node").asInt(),
          n.path("disk").asText(),
          ByteSize.format(n.path("freeBytes").asLong()),
          m.path("read").path("p99Micros").asLong(),
          m.path("write").path("p99Micros").asLong(),
          m.path("flush").path("p99Micros").asLong(),
          m.path("readErrors").asLong()
              + m.path("writeErrors").asLong()
              + m.path("flushErrors").asLong(),
          100 * m.path("walUsedBytes").asLong() / Math.max(1, m.path("walBytes").asLong()) + " %",
          m.path("damagedSectors").asLong(),
          m.path("repairedSectors").asLong(),
          m.path("openDamage").asLong(),
          m.path("divergentBlocks").asLong(),
          TextTable.bar(m.path("scrubPermille").asInt() / 10));
    }
    return table + diskMessages(nodes);
  }

  private static String diskMessages(JsonNode nodes) {
    StringBuilder text = new StringBuilder();
    for (JsonNode n : nodes) {
      String message = n.path("diskMessage").asText();
      if (!message.isEmpty()) {
        text.append("! node ").append(n.path("node").asInt()).append(": ");
        text.append(message).append('\n');
      }
    }
    return text.toString();
  }

  static int drained(int total, int left) {
    return total == 0 ? (left == 0 ? 100 : 0) : Math.max(0, 100 * (total - left) / total);
  }

  static String snapshots(JsonNode snapshots) {
    TextTable table =
        new TextTable("NUMBER", "NAME", "STATE", "PROGRESS", "SIZE", "TAKEN", "CLONES");
    for (JsonNode s : snapshots) {
      table.row(
          s.path("number").asInt(),
          s.path("name").asText(),
          s.path("state").asText(),
          chunksDone(s),
          ByteSize.format(s.path("sizeBytes").asLong()),
          Instant.ofEpochMilli(s.path("createdMillis").asLong()).toString(),
          s.path("clones").asText());
    }
    return table.toString();
  }

  /** Formats the progress of the snapshot's current operation. */
  private static String chunksDone(JsonNode snapshot) {
    int chunks = snapshot.path("chunks").asInt();
    int left = snapshot.path("chunksLeft").asInt();
    return chunks == 0
        ? ""
        : TextTable.bar(drained(chunks, left)) + ", " + left + " of " + chunks + " chunks left";
  }

  static String volumes(JsonNode volumes) {
    TextTable table =
        new TextTable(
            "ID",
            "NAME",
            "SIZE",
            "WRITTEN",
            "CHUNKS",
            "HEALTHY",
            "DEGRADED",
            "UNDER",
            "UNAVAIL",
            "EPOCH",
            "WRITER",
            "CLONE OF",
            "READS/S",
            "READ US",
            "WRITES/S",
            "WRITE US");
    for (JsonNode v : volumes) {
      JsonNode io = v.path("io");
      table.row(
          v.path("id").asLong(),
          v.path("name").asText(),
          ByteSize.format(v.path("sizeBytes").asLong()),
          ByteSize.format(v.path("allocatedBytes").asLong()),
          v.path("chunks").asInt(),
          v.path("healthy").asInt(),
          v.path("degraded").asInt(),
          v.path("underReplicated").asInt(),
          v.path("unavailable").asInt(),
          v.path("epoch").asLong(),
          v.path("writer").asText(),
          parent(v),
          rate(io.path("readsPerSecond")),
          rate(io.path("readLatencyMicros")),
          rate(io.path("writesPerSecond")),
          rate(io.path("writeLatencyMicros")));
    }
    return table.toString();
  }

  /** Formats the progress of volumes that are being created or grown. */
  static String sizes(JsonNode volumes) {
    StringBuilder text = new StringBuilder();
    for (JsonNode v : volumes) {
      long size = v.path("sizeBytes").asLong();
      long target = v.path("targetBytes").asLong();
      text.append(v.path("name").asText()).append(" has ").append(ByteSize.format(size));
      text.append(target > size ? growthProgress(v, target - size) : "").append('\n');
    }
    return text.toString();
  }

  private static String growthProgress(JsonNode volume, long bytes) {
    long chunks = bytes / Math.max(1, volume.path("chunkBytes").asLong());
    // A PolarCtrl of release 0.2 knows only these names of the two fields.
    int left = volume.path("toMake").asInt();
    String problem = volume.path("trouble").asText();
    return ", of %s %s, %d replicas left to create%s"
        .formatted(
            ByteSize.format(volume.path("targetBytes").asLong()),
            TextTable.bar(drained((int) (chunks * volume.path("replicas").asInt()), left)),
            left,
            problem.isEmpty() ? "" : ": " + problem);
  }

  /** Formats a clone's progress in copying the blocks that it shares with its parent. */
  static String detaching(JsonNode volumes) {
    StringBuilder text = new StringBuilder();
    for (JsonNode v : volumes) {
      String parent = v.path("parent").asText();
      int left = v.path("attached").asInt();
      int replicas = v.path("chunks").asInt() * v.path("replicas").asInt();
      text.append(v.path("name").asText()).append(' ');
      text.append(TextTable.bar(parent.isEmpty() ? 100 : drained(replicas, left)));
      text.append(parent.isEmpty() ? ", independent" : ", " + left + " of " + replicas);
      text.append(parent.isEmpty() ? "" : " replicas still read " + parent).append('\n');
    }
    return text.toString();
  }

  private static String parent(JsonNode volume) {
    String parent = volume.path("parent").asText();
    return parent.isEmpty() ? "" : parent + " @" + volume.path("parentSnapshot").asInt();
  }

  static String chunks(JsonNode chunks) {
    TextTable table =
        new TextTable(
            "CHUNK",
            "STATE",
            "LEADER",
            "TERM",
            "EPOCH",
            "REPLICAS",
            "PLAN",
            "READS/S",
            "READ US",
            "WRITES/S",
            "WRITE US");
    for (JsonNode c : chunks) {
      List<String> replicas = new ArrayList<>();
      for (JsonNode r : c.path("replicas")) {
        String mark =
            r.path("lost").asBoolean()
                ? "(lost)"
                : r.path("nodeState").asText().equals("UP") ? "" : "(silent)";
        String learner = r.path("role").asText().equals("LEARNER") ? "(learner)" : mark;
        String damaged = r.path("damagedSectors").asLong() > 0 ? "(damaged)" : "";
        String behind = r.path("behind").asBoolean() ? "(behind)" : "";
        replicas.add(r.path("node").asInt() + learner + behind + damaged);
      }
      long plan = c.path("plan").asLong();
      table.row(
          c.path("chunk").asText(),
          c.path("state").asText(),
          c.path("leader").asInt() == 0 ? "none" : c.path("leader").asText(),
          c.path("term").asLong(),
          c.path("epoch").asLong(),
          String.join(" ", replicas),
          plan == 0 ? "" : plan,
          rate(c.path("io").path("readsPerSecond")),
          rate(c.path("io").path("readLatencyMicros")),
          rate(c.path("io").path("writesPerSecond")),
          rate(c.path("io").path("writeLatencyMicros")));
    }
    StringBuilder text = new StringBuilder(table.toString());
    chunks.forEach(chunk -> text.append(differences(chunk)));
    return text.toString();
  }

  /** Formats the divergence that the leader found between replicas, and the remedy. */
  private static String differences(JsonNode chunk) {
    StringBuilder text = new StringBuilder();
    for (JsonNode replica : chunk.path("replicas")) {
      int divergentNode = replica.path("oddNode").asInt();
      if (replica.path("divergentBlocks").asLong() > 0) {
        text.append(
            (divergentNode == 0 ? DIVERGENT_REPLICA_UNKNOWN : DIVERGENT_REPLICA_KNOWN)
                .formatted(
                    chunk.path("chunk").asText(),
                    replica.path("divergentBlocks").asLong(),
                    replica.path("node").asInt(),
                    divergentNode));
      }
    }
    return text.toString();
  }

  static String plans(JsonNode plans) {
    if (plans.isEmpty()) {
      return "no plans\n";
    }
    TextTable table =
        new TextTable("PLAN", "CHUNK", "KIND", "FROM", "TO", "STATE", "PROGRESS", "STEP");
    for (JsonNode p : plans) {
      String step = p.path("step").asText();
      String message = p.path("message").asText();
      if (p.path("refusals").asInt() > 0) {
        step +=
            "; refused "
                + p.path("refusals").asInt()
                + " times, again in "
                + p.path("retryMillis").asLong() / 1000
                + " s: "
                + message;
      } else if (step.isEmpty()) {
        step = message;
      }
      table.row(
          p.path("id").asLong(),
          p.path("chunk").asText(),
          p.path("kind").asText(),
          p.path("from").asInt() == 0 ? "" : p.path("from").asText(),
          p.path("to").asInt() == 0 ? "" : p.path("to").asText(),
          p.path("state").asText(),
          TextTable.bar(p.path("percent").asInt()),
          step);
    }
    return table.toString();
  }

  static String recovery(JsonNode recovery) {
    StringBuilder text = new StringBuilder();
    TextTable table =
        new TextTable("ID", "NAME", "SIZE", "CHUNK SIZE", "CHUNKS", "REPLICAS", "EPOCH", "RESULT");
    boolean applied = recovery.path("applied").asBoolean();
    for (JsonNode v : recovery.path("volumes")) {
      String result = applied ? "rebuilt" : "can be rebuilt";
      table.row(
          v.path("id").asLong(),
          v.path("name").asText(),
          ByteSize.format(v.path("sizeBytes").asLong()),
          ByteSize.format(v.path("chunkBytes").asLong()),
          v.path("chunks").asInt(),
          v.path("replicas").asInt(),
          v.path("epoch").asLong(),
          v.path("possible").asBoolean() ? result : "in doubt");
    }
    if (recovery.path("volumes").isEmpty()) {
      text.append("every chunk that the ChunkServers report belongs to a known volume\n");
    } else {
      text.append(table);
    }
    for (JsonNode v : recovery.path("volumes")) {
      if (applied && v.path("possible").asBoolean() && v.path("unavailable").asInt() > 0) {
        text.append(
            "%d chunks of '%s' do not serve yet; `polarj status` names the next command\n"
                .formatted(v.path("unavailable").asInt(), v.path("name").asText()));
      }
    }
    recovery.path("problems").forEach(p -> text.append("! ").append(p.asText()).append('\n'));
    return text.toString();
  }

  private static String rate(JsonNode value) {
    double number = value.asDouble();
    return number >= 100
        ? String.valueOf(Math.round(number))
        : String.format(Locale.ROOT, "%.1f", number);
  }
}
