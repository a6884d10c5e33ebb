package io.polarj.server;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The objects of the Helm chart's release {@code db} in the namespace {@code shop}. */
@NullMarked
record RenderedChart(List<JsonNode> objects) {
  /** Contacts no cluster. */
  static String render(String... options) throws IOException, InterruptedException {
    List<String> line = new ArrayList<>(List.of("helm", "template", "db", "../deploy/helm"));
    line.addAll(List.of("--namespace=shop", "--kubeconfig=/dev/null"));
    line.addAll(List.of(options));
    return Program.run(new ProcessBuilder(line));
  }

  static RenderedChart parse(String yaml) throws IOException {
    return new RenderedChart(
        new YAMLMapper().readerFor(JsonNode.class).<JsonNode>readValues(yaml).readAll());
  }

  JsonNode object(String kind, String name) {
    return objects.stream()
        .filter(object -> object.path("kind").asText().equals(kind))
        .filter(object -> object.at("/metadata/name").asText().equals(name))
        .findFirst()
        .orElseThrow();
  }

  JsonNode statefulSet() {
    return object("StatefulSet", "db").required("spec");
  }

  JsonNode container() {
    return statefulSet().requiredAt("/template/spec/containers/0");
  }

  String secret(String name, String key) {
    String value = object("Secret", name).path("data").required(key).asText();
    return new String(Base64.getDecoder().decode(value), StandardCharsets.UTF_8);
  }

  /** Writes the files of the pods' projected volume. */
  void project(Path directory) throws IOException {
    for (JsonNode source : statefulSet().requiredAt("/template/spec/volumes/0/projected/sources")) {
      for (JsonNode item : source.requiredAt("/secret/items")) {
        Files.writeString(
            Files.createDirectories(directory).resolve(item.path("path").asText()),
            secret(source.at("/secret/name").asText(), item.path("key").asText()));
      }
    }
  }
}
