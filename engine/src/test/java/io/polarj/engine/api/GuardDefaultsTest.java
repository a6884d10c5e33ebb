package io.polarj.engine.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.polarj.engine.error.EngineException.NotSupported;
import io.polarj.engine.error.EngineException.ReadOnly;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** The released defaults must refuse what they cannot guarantee. */
@NullMarked
class GuardDefaultsTest {
  private static final List<ObjectName> TABLES = List.of(new ObjectName("shop", "orders"));
  private static final DdlRequest REQUEST =
      new DdlRequest(TABLES, true, null, null, 1, DdlRequest.ReplicaWait.DEFAULT);

  /** An implementation that overrides one method and inherits all other defaults. */
  private static <T> T overriding(Class<T> type, String name, boolean result) {
    InvocationHandler handler =
        (proxy, method, arguments) ->
            method.getName().equals(name)
                ? result
                : InvocationHandler.invokeDefault(proxy, method, arguments);
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }

  @Test
  void anEngineWithoutMetadataLocksRefusesToTakeThem() {
    Engine engine = overriding(Engine.class, "readOnly", false);
    assertThrows(NotSupported.class, () -> engine.runDdl(REQUEST, () -> "ran"));
    assertThrows(NotSupported.class, () -> engine.blockWriters(TABLES, 1));
    assertThrows(NotSupported.class, () -> engine.blockDdl(TABLES, 1));
  }

  @Test
  void onlyAPrimaryHasTheLatestCommitWithoutWaiting() {
    overriding(Engine.class, "readOnly", false).awaitLatestCommit(Duration.ZERO, () -> {});
    Engine replica = overriding(Engine.class, "readOnly", true);
    assertThrows(NotSupported.class, () -> replica.awaitLatestCommit(Duration.ZERO, () -> {}));
  }

  @Test
  void anEnabledBinlogRefusesDdlThatItCannotLog() {
    Binlog binlog = overriding(Binlog.class, "enabled", true);
    BinlogEvent event = new BinlogEvent(BinlogEvent.QUERY, new byte[0]);
    assertThrows(ReadOnly.class, () -> binlog.logDdl(() -> event, () -> {}));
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
