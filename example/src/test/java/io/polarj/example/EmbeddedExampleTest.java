package io.polarj.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.polarj.server.embedded.EmbeddedPolarJ;
import java.net.URI;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What another project writes to test against PolarJ or to store files on PolarFS. */
@Tag("slow")
final class EmbeddedExampleTest {
  @TempDir Path directory;

  @Test
  void rowsThroughJdbc() throws Exception {
    try (var cluster = EmbeddedPolarJ.start(directory);
        var connection = DriverManager.getConnection(cluster.jdbcUrl("shop"));
        var statement = connection.createStatement()) {
      statement.execute("CREATE TABLE item (id INT PRIMARY KEY, name VARCHAR(20))");
      statement.execute("INSERT INTO item VALUES (1, 'kettle')");

      var rows = statement.executeQuery("SELECT name FROM item WHERE id = 1");
      assertTrue(rows.next());
      assertEquals("kettle", rows.getString(1));
    }
  }

  @Test
  void filesOnPolarFs() throws Exception {
    try (var cluster = EmbeddedPolarJ.start(directory)) {
      cluster.createVolume("files", 64 << 20);
      var options = Map.of("data", directory.toString(), "mode", "rw");

      try (var volume = FileSystems.newFileSystem(URI.create("pfs://files/"), options)) {
        Files.writeString(volume.getPath("/note.txt"), "stored three times");
        assertEquals("stored three times", Files.readString(volume.getPath("/note.txt")));
      }
    }
  }
}
