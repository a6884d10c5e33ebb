import io.debezium.engine.ChangeEvent;
import io.debezium.engine.DebeziumEngine;
import io.debezium.engine.format.Json;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;

/** Runs Debezium's embedded engine with a file of settings, and prints each change as JSON. */
final class PrintChanges {
  public static void main(String[] arguments) throws Exception {
    Properties settings = new Properties();
    settings.load(Files.newBufferedReader(Path.of(arguments[0])));
    try (DebeziumEngine<ChangeEvent<String, String>> engine =
        DebeziumEngine.create(Json.class)
            .using(settings)
            .notifying(change -> System.out.println(change.value()))
            .build()) {
      Thread.ofPlatform().start(engine);
      System.in.readAllBytes();
    }
  }
}
