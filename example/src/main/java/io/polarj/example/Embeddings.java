package io.polarj.example;

import dev.langchain4j.data.embedding.Embedding;
import dev.langchain4j.data.segment.TextSegment;
import dev.langchain4j.model.embedding.EmbeddingModel;
import dev.langchain4j.model.embedding.onnx.allminilml6v2q.AllMiniLmL6V2QuantizedEmbeddingModel;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Gatherers;
import org.jspecify.annotations.NullMarked;

/** Embeds English text with all-MiniLM-L6-v2, a small model that runs in this process. */
@NullMarked
public final class Embeddings {
  public static final int DIMENSIONS = 384;

  private static final int BATCH_LINES = 1000;

  private Embeddings() {}

  public static EmbeddingModel model() {
    // Otherwise the model's tokenizer library reports its use over the network.
    System.setProperty("ai.djl.offline", "true");
    return new AllMiniLmL6V2QuantizedEmbeddingModel();
  }

  /** A value for a VECTOR column: little-endian floats. */
  public static byte[] bytes(Embedding embedding) {
    byte[] bytes = new byte[Float.BYTES * embedding.dimension()];
    ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).asFloatBuffer().put(embedding.vector());
    return bytes;
  }

  /** Writes a vector for each line of a text file, as input for {@code polarj bench vectors}. */
  public static void main(String[] arguments) throws IOException {
    if (arguments.length != 2) {
      System.err.println("usage: Embeddings LINES.txt VECTORS.fvecs");
      System.exit(2);
    }
    EmbeddingModel model = model();
    List<List<TextSegment>> batches =
        Files.readAllLines(Path.of(arguments[0])).stream()
            .filter(line -> !line.isBlank())
            .map(TextSegment::from)
            .gather(Gatherers.windowFixed(BATCH_LINES))
            .toList();
    try (var out =
        new DataOutputStream(
            new BufferedOutputStream(Files.newOutputStream(Path.of(arguments[1]))))) {
      for (List<TextSegment> batch : batches) {
        for (Embedding embedding : model.embedAll(batch).content()) {
          out.writeInt(Integer.reverseBytes(embedding.dimension()));
          out.write(bytes(embedding));
        }
      }
    }
  }
}
