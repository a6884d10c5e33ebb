package io.polarj.sql.session;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.polarj.engine.api.Engine;
import io.polarj.engine.instance.EngineConfig;
import io.polarj.engine.instance.StoredDatabase;
import io.polarj.pfs.local.LocalFileSystem;
import io.polarj.platform.clock.SystemClock;
import io.polarj.sql.metadata.variable.GlobalVariables;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Opens real sessions without a server. */
@NullMarked
public final class TestSessions {
  private static @Nullable Engine empty;

  private TestSessions() {}

  /** A session with all privileges, in the database "test". */
  public static Session open(Engine engine, boolean readOnlyPort) {
    return open(
        new SessionServices(
            engine, new GlobalVariables(), new SessionRegistry(), SystemClock.INSTANCE, 0),
        readOnlyPort);
  }

  public static Session open(SessionServices services, boolean readOnlyPort) {
    Session session = new Session(7, services, readOnlyPort);
    session.security().logInAsSystem();
    session.security().user("root@localhost");
    session.database().use("test");
    return session;
  }

  /** What KILL does to its target. */
  public static void kill(Session session, boolean connection) {
    session.kill(connection);
  }

  /** A session on the {@link #emptyEngine}. */
  public static Session open() {
    return open(emptyEngine(), false);
  }

  /** An engine with the empty database "test". Tests share it, and must not change it. */
  public static synchronized Engine emptyEngine() {
    if (empty == null) {
      try {
        Path directory = Files.createTempDirectory("polarj-empty");
        Engine engine =
            StoredDatabase.create(new LocalFileSystem(directory, false), EngineConfig.small());
        Runtime.getRuntime().addShutdownHook(new Thread(() -> delete(engine, directory)));
        engine.createSchema("test");
        empty = engine;
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return empty;
  }

  private static void delete(Engine engine, Path directory) {
    engine.close();
    try {
      MoreFiles.deleteRecursively(directory, RecursiveDeleteOption.ALLOW_INSECURE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** An engine whose calls go to the handler, which injects a fault or calls a real engine. */
  public static Engine intercepted(InvocationHandler handler) {
    return (Engine)
        Proxy.newProxyInstance(
            Engine.class.getClassLoader(), new Class<?>[] {Engine.class}, handler);
  }
}
