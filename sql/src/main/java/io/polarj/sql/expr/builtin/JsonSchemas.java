package io.polarj.sql.expr.builtin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.ExecutionContext;
import com.networknt.schema.OutputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaContext;
import com.networknt.schema.SchemaException;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SchemaRegistryConfig;
import com.networknt.schema.SpecificationVersion;
import com.networknt.schema.dialect.Dialect;
import com.networknt.schema.dialect.Dialects;
import com.networknt.schema.keyword.AbstractKeyword;
import com.networknt.schema.keyword.AnnotationKeyword;
import com.networknt.schema.keyword.BaseKeywordValidator;
import com.networknt.schema.keyword.KeywordValidator;
import com.networknt.schema.path.NodePath;
import com.networknt.schema.regex.RegularExpression;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.value.json.JsonOrder;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;

/** Validates documents against JSON Schema draft 4. A schema can never load another resource. */
final class JsonSchemas {
  /** By default, the library logs each unknown keyword, and keeps its name indefinitely. */
  private static final Dialect DIALECT =
      Dialect.builder(Dialects.getDraft4())
          .keyword(new UniqueItems())
          .unknownKeywordFactory((name, _) -> new AnnotationKeyword(name))
          .build();

  private static final SchemaRegistry REGISTRY =
      SchemaRegistry.withDefaultDialect(
          SpecificationVersion.DRAFT_4,
          registry ->
              registry
                  .dialectRegistry((_, _) -> DIALECT)
                  .schemaCacheEnabled(false)
                  .schemaLoader(loader -> loader.allow(_ -> false))
                  .schemaRegistryConfig(
                      SchemaRegistryConfig.builder()
                          .failFast(true)
                          .schemaIdValidator((_, _, _, _, _) -> true)
                          .preloadSchema(false)
                          .formatAssertionsEnabled(false)
                          .regularExpressionFactory(JsonSchemas::pattern)
                          .build()));

  /** The check for KILL. The library compiles patterns without a reference to the validation. */
  private static final ScopedValue<Runnable> CHECK = ScopedValue.newInstance();

  private JsonSchemas() {}

  /** The result of JSON_SCHEMA_VALIDATION_REPORT, which describes the first violation. */
  static JsonNode report(JsonNode schema, JsonNode document, Runnable check) {
    if (!schema.isObject()) {
      throw SqlError.WRONG_ARGUMENTS.with("JSON schema validation: the schema must be an object");
    }
    if (schema.findValues("$ref").stream()
        .anyMatch(reference -> reference.isTextual() && !reference.textValue().startsWith("#"))) {
      throw SqlError.NOT_SUPPORTED_YET.with("references in JSON Schema");
    }
    try {
      return ScopedValue.where(CHECK, check)
          .call(() -> describe(REGISTRY.getSchema(schema), document));
    } catch (SchemaException | IllegalArgumentException e) {
      throw SqlError.WRONG_ARGUMENTS.with("JSON schema validation: " + e.getMessage());
    }
  }

  private static JsonNode describe(Schema schema, JsonNode document) {
    // References can make the number of evaluated keywords exponential.
    ExecutionContext run =
        new ExecutionContext(schema.createExecutionContext().getExecutionConfig()) {
          @Override
          public void evaluationPathAddLast(String keyword) {
            CHECK.get().run();
            super.evaluationPathAddLast(keyword);
          }

          @Override
          public void evaluationPathAddLast(int branch) {
            CHECK.get().run();
            super.evaluationPathAddLast(branch);
          }
        };
    var violations = schema.validate(run, document, OutputFormat.DEFAULT);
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
    Pattern pattern = EcmaPatterns.compile(expression);
    return text -> pattern.matcher(new RegexpFunctions.BoundedText(text, CHECK.get())).find();
  }

  /** Compares items as JSON values, so that 1 equals 1.0. The library compares their classes. */
  private static final class UniqueItems extends AbstractKeyword {
    UniqueItems() {
      super("uniqueItems");
    }

    @Override
    public KeywordValidator newValidator(
        SchemaLocation location, JsonNode unique, Schema parent, SchemaContext context) {
      return new BaseKeywordValidator(this, unique, location, parent, context) {
        @Override
        public void validate(ExecutionContext run, JsonNode value, JsonNode root, NodePath path) {
          Set<JsonOrder.Key> seen = new HashSet<>();
          for (int i = 0; unique.booleanValue() && value.isArray() && i < value.size(); i++) {
            if (!seen.add(new JsonOrder.Key(value.get(i)))) {
              run.addError(error().instanceNode(value).instanceLocation(path.append(i)).build());
              return;
            }
          }
        }
      };
    }
  }
}
