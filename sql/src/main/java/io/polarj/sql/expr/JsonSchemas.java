package io.polarj.sql.expr;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaException;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SchemaRegistryConfig;
import com.networknt.schema.SpecificationVersion;
import com.networknt.schema.dialect.Dialects;
import com.networknt.schema.regex.RegularExpression;
import io.polarj.sql.error.SqlError;
import java.util.Objects;
import java.util.regex.Pattern;

/** Validates documents against JSON Schema draft 4. A schema can never load another resource. */
final class JsonSchemas {
  private static final SchemaRegistry REGISTRY =
      SchemaRegistry.withDefaultDialect(
          SpecificationVersion.DRAFT_4,
          registry ->
              registry
                  .dialectRegistry((_, _) -> Dialects.getDraft4())
                  .schemaCacheEnabled(false)
                  .schemaLoader(loader -> loader.allow(_ -> false))
                  .schemaRegistryConfig(
                      SchemaRegistryConfig.builder()
                          .failFast(true)
                          .preloadSchema(false)
                          .formatAssertionsEnabled(false)
                          .regularExpressionFactory(JsonSchemas::pattern)
                          .build()));

  private JsonSchemas() {}

  /** The result of JSON_SCHEMA_VALIDATION_REPORT, which describes the first violation. */
  static JsonNode report(JsonNode schema, JsonNode document) {
    if (!schema.isObject()) {
      throw SqlError.WRONG_ARGUMENTS.with("JSON schema validation: the schema must be an object");
    }
    if (schema.findValues("$ref").stream()
        .anyMatch(reference -> reference.isTextual() && !reference.textValue().startsWith("#"))) {
      throw SqlError.NOT_SUPPORTED_YET.with("references in JSON Schema");
    }
    try {
      return describe(REGISTRY.getSchema(schema), document);
    } catch (SchemaException | IllegalArgumentException e) {
      throw SqlError.WRONG_ARGUMENTS.with("JSON schema validation: " + e.getMessage());
    }
  }

  private static JsonNode describe(Schema schema, JsonNode document) {
    var violations = schema.validate(document);
    ObjectNode report = JsonNodeFactory.instance.objectNode().put("valid", violations.isEmpty());
    if (violations.isEmpty()) {
      return report;
    }
    var first = violations.getFirst();
    String inDocument = "#" + first.getInstanceLocation();
    String inSchema =
        "#" + Objects.toString(first.getSchemaLocation().getFragment().getParent(), "");
    return report
        .put("schema-location", inSchema)
        .put("document-location", inDocument)
        .put("schema-failed-keyword", first.getKeyword())
        .put(
            "reason",
            "The JSON document location '%s' failed requirement '%s' at JSON Schema location '%s'"
                .formatted(inDocument, first.getKeyword(), inSchema));
  }

  private static RegularExpression pattern(String expression) {
    Pattern pattern = Pattern.compile(expression);
    return text -> pattern.matcher(new RegexpFunctions.BoundedText(text)).find();
  }
}
