package io.polarj.sql.exec;

import io.polarj.sql.value.type.ParameterContext;
import java.util.List;

/** The contexts of a statement's parameters, and the state in which they were inferred. */
record ParameterContexts(List<ParameterContext> list, String sessionKey, long catalogVersion) {
  static final ParameterContexts UNKNOWN = new ParameterContexts(List.of(), "", -1);

  boolean holdFor(String currentSessionKey, long currentCatalogVersion) {
    return catalogVersion == currentCatalogVersion && sessionKey.equals(currentSessionKey);
  }
}
