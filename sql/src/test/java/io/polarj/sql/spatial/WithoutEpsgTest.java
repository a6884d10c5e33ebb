package io.polarj.sql.spatial;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.sql.protocol.ServerFixture;
import io.polarj.sql.protocol.SqlClient;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server whose operator has removed the EPSG dataset, in a JVM of its own. */
@Tag("slow")
@NullMarked
class WithoutEpsgTest {
  @Test
  void theBuiltInSystemsWorkAndOthersNameTheMissingJar(@TempDir Path directory)
      throws IOException, InterruptedException {
    String classPath =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
            .filter(entry -> !entry.contains("sis-epsg"))
            .collect(Collectors.joining(File.pathSeparator));
    Process server =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED",
                "--add-exports=java.base/jdk.internal.misc=ALL-UNNAMED",
                "-XX:TieredStopAtLevel=1",
                "-Xmx512m",
                "-cp",
                classPath,
                WithoutEpsgTest.class.getName(),
                directory.toString())
            .redirectErrorStream(true)
            .start();
    String output = new String(server.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(server.waitFor()).as(output).isZero();
  }

  public static void main(String[] arguments) throws IOException, SQLException {
    try (ServerFixture server = ServerFixture.start(Path.of(arguments[0]));
        SqlClient client = new SqlClient(server.port(), "root")) {
      client.run(
          "CREATE TABLE shop (location POINT NOT NULL SRID 4326, SPATIAL KEY (location))",
          "INSERT INTO shop VALUES (ST_GeomFromText('POINT(0 1)', 4326))");
      assertThat(
              client.row(
                  "SELECT ROUND(ST_Distance(location, ST_SRID(POINT(0, 0), 4326))) FROM shop"))
          .isEqualTo("111319");
      assertThat(
              client.row(
                  "SELECT SRS_NAME FROM information_schema.ST_GEOMETRY_COLUMNS WHERE TABLE_NAME = 'shop'"))
          .isEqualTo("WGS 84");
      for (String sql :
          List.of(
              "SELECT ST_GeomFromText('POINT(1 2)', 4269)",
              "SELECT ST_AsText(0xAD1000000101000000000000000000F03F0000000000000040)",
              "SELECT ST_Transform(location, 3857) FROM shop",
              "SELECT ST_Distance(location, location, 'foot') FROM shop",
              "SELECT ST_Distance(location, location, 'yard') FROM shop",
              "SELECT COUNT(*) FROM information_schema.ST_SPATIAL_REFERENCE_SYSTEMS",
              "CREATE TABLE site (location POINT NOT NULL SRID 4269, SPATIAL KEY (location))")) {
        assertThatThrownBy(() -> client.run(sql))
            .as(sql)
            .hasMessageContaining("sis-epsg")
            .hasFieldOrPropertyWithValue("errorCode", 3548);
      }
    }
  }
}
