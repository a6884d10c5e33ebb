package io.polarj.engine.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** An implementation that was written for an earlier release keeps working. */
@NullMarked
@SuppressWarnings("deprecation") // It tests the deprecated defaults.
class ReleasedEngineTest {
  private static final List<ObjectName> TABLES = List.of(new ObjectName("shop", "orders"));
  private static final DdlRequest REQUEST =
      new DdlRequest(TABLES, true, null, null, 1, DdlRequest.ReplicaWait.DEFAULT);

  @Test
  void anEngineWithoutMetadataLocksStillRunsDdl() {
    Engine engine =
        (Engine)
            Proxy.newProxyInstance(
                Engine.class.getClassLoader(),
                new Class<?>[] {Engine.class},
                InvocationHandler::invokeDefault);
    engine.blockWriters(TABLES, 1);
    engine.blockDdl(TABLES, 1);
    assertThat(engine.runDdl(REQUEST, () -> "ran")).isEqualTo("ran");
  }

  @Test
  void anEngineNeedsOnlyTheMethodsThatEveryReleaseRequired() {
    assertThat(Engine.class.getMethods())
        .filteredOn(method -> Modifier.isAbstract(method.getModifiers()))
        .extracting(Method::getName)
        .containsOnly(
            "readOnly",
            "catalog",
            "begin",
            "openTable",
            "createSchema",
            "dropSchema",
            "createTable",
            "dropTable",
            "truncateTable",
            "status",
            "close");
  }
}
