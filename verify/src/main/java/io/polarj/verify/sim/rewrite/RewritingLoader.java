package io.polarj.verify.sim.rewrite;

import io.polarj.platform.sim.mutation.Mutation;
import io.polarj.platform.sim.mutation.Mutator;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Loads a second, rewritten copy of each class on the class path. */
@NullMarked
public final class RewritingLoader extends ClassLoader {
  private final Map<String, byte[]> mutated;
  private final Rewriter rewriter;
  private final Path cache;

  /** Read early: its first use seeds the JDK's random numbers, which the cache must not affect. */
  private final long pid = ProcessHandle.current().pid();

  /** {@code cache} is a directory that JVMs with the same class path and rules may share. */
  public RewritingLoader(Rules rules, List<Mutation> mutant, Path cache) {
    super(getPlatformClassLoader());
    mutated = Mutator.apply(mutant);
    this.cache = cache;
    rewriter = new Rewriter(rules, Mutator::original);
  }

  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    Path cached = cache.resolve(name + "-" + Arrays.hashCode(mutated.get(name)));
    try {
      if (!Files.exists(cached)) {
        byte[] bytes = Mutator.original(name).orElseThrow(() -> new ClassNotFoundException(name));
        Path partial = cache.resolve(name + ".from" + pid);
        Files.write(partial, rewriter.rewrite(mutated.getOrDefault(name, bytes)));
        Files.move(partial, cached, StandardCopyOption.ATOMIC_MOVE);
      }
      byte[] rewritten = Files.readAllBytes(cached);
      return defineClass(name, rewritten, 0, rewritten.length);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot cache a rewritten class in " + cache, e);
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
