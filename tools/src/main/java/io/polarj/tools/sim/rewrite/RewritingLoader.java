package io.polarj.tools.sim.rewrite;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Enumeration;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Loads a second, rewritten copy of each class on the class path. */
@NullMarked
public final class RewritingLoader extends ClassLoader {
  private final Rules rules;
  private final Rewriter rewriter;
  private final Path cache;

  /** Read early: its first use seeds the JDK's random numbers, which the cache must not affect. */
  private final long pid = ProcessHandle.current().pid();

  /** {@code cache} is a directory that JVMs with the same class path may share. */
  public RewritingLoader(Rules rules, Path cache) {
    super(getPlatformClassLoader());
    this.rules = rules;
    this.cache = cache;
    rewriter = new Rewriter(rules, RewritingLoader::original);
  }

  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    String internalName = name.replace('.', '/');
    Path cached = cache.resolve(name + "-" + rules.fingerprint(internalName));
    try {
      if (!Files.exists(cached)) {
        byte[] bytes = original(internalName).orElseThrow(() -> new ClassNotFoundException(name));
        Path partial = cache.resolve(name + ".from" + pid);
        Files.write(partial, rewriter.rewrite(bytes));
        Files.move(partial, cached, StandardCopyOption.ATOMIC_MOVE);
      }
      byte[] rewritten = Files.readAllBytes(cached);
      return defineClass(name, rewritten, 0, rewritten.length);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot cache a rewritten class in " + cache, e);
    }
  }

  static Optional<byte[]> original(String internalName) {
    try (InputStream in = getSystemResourceAsStream(internalName + ".class")) {
      return in == null ? Optional.empty() : Optional.of(in.readAllBytes());
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the class " + internalName, e);
    }
  }

  @Override
  protected @Nullable URL findResource(String name) {
    return getSystemResource(name);
  }

  @Override
  protected Enumeration<URL> findResources(String name) throws IOException {
    return getSystemResources(name);
  }
}
