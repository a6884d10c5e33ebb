package io.polarj.backup.repository;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Stores the blocks of one backup. Blocks are named by their content, so neither an incremental nor
 * a resumed backup writes one that the repository already has. The caller holds the {@link
 * RepositoryLock}. Thread-safe.
 */
public final class BlockWriter {
  private final Repository repository;
  private final Consumer<String> output;
  private final AtomicLong storedBytes = new AtomicLong();

  /** The stored blocks that must be read back before they are reused. */
  private final BlockSet unchecked;

  private final BlockSet trusted;

  public BlockWriter(Repository repository, boolean checkReused, Consumer<String> output)
      throws IOException {
    this.repository = repository;
    this.output = output;
    BlockSet listed = BlockSet.list(repository);
    unchecked = checkReused ? listed : new BlockSet();
    trusted = checkReused ? new BlockSet() : listed;
  }

  public Repository repository() {
    return repository;
  }

  /** The bytes that were added to the repository. */
  public long storedBytes() {
    return storedBytes.get();
  }

  /** Returns the hash. */
  public String store(byte[] content) throws IOException {
    return store(repository.store().concealHash(Repository.hash(content)), content);
  }

  public String store(String hash, byte[] content) throws IOException {
    if (!reusable(hash)) {
      storedBytes.addAndGet(repository.write(Repository.blockKey(hash), content));
      trusted.add(hash);
    }
    return hash;
  }

  /** {@code previous} is the same extent in an earlier backup, or null. */
  public Extent storeExtent(long pageId, byte[] pages, Extent previous) throws IOException {
    String hash = Extent.hashOf(pages, repository);
    if (previous != null && previous.hash().equals(hash) && reusable(previous)) {
      return previous;
    }
    if (previous != null && !reusable(hash)) {
      Optional<byte[]> delta = readBack(previous.base()).map(base -> Extent.xor(pages, base));
      if (delta.isPresent() && Extent.nonZeroBytes(delta.get()) < Extent.nonZeroBytes(pages) / 4) {
        return new Extent(pageId, hash, previous.base(), store(delta.get()));
      }
    }
    return new Extent(pageId, hash, store(hash, pages), null);
  }

  public boolean reusable(Extent extent) throws IOException {
    return reusable(extent.base()) && (extent.delta() == null || reusable(extent.delta()));
  }

  public boolean reusable(String hash) throws IOException {
    if (unchecked.contains(hash)) {
      try {
        repository.verify(Repository.blockKey(hash));
        trusted.add(hash);
        unchecked.remove(hash);
      } catch (DamagedObjectException e) {
        reject(hash, e);
      }
    }
    return trusted.contains(hash);
  }

  private Optional<byte[]> readBack(String hash) throws IOException {
    if (!unchecked.contains(hash) && !trusted.contains(hash)) {
      return Optional.empty();
    }
    try {
      return Optional.of(repository.readBlock(hash));
    } catch (DamagedObjectException e) {
      reject(hash, e);
      return Optional.empty();
    }
  }

  /** A damaged block is written again if this backup needs it. */
  public void reject(String hash, DamagedObjectException damage) {
    unchecked.remove(hash);
    trusted.remove(hash);
    warn(damage);
  }

  public void warn(DamagedObjectException damage) {
    output.accept("warning: " + damage.getMessage() + "; this backup does not reuse it");
  }
}
