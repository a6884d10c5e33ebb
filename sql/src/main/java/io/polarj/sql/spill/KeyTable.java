package io.polarj.sql.spill;

/**
 * A hash set that numbers its keys from 0 in the order in which they were first added. A key is
 * null, a value or a {@link HashKey}; a {@code byte[]} is compared by content.
 *
 * <p>The table uses linear probing. A slot holds a key's hash and its number plus one, so a lookup
 * on disk reads the key only if the hash matches. The high bits of the hash choose the slot, which
 * makes resizing sequential.
 */
public final class KeyTable implements AutoCloseable {
  private static final int INITIAL_BITS = 4;
  private static final int LONG_PROBE_MASK = 0xfff;

  private final StatementMemory memory;
  private final SpillList<Object> keys;
  private LongArray slots;
  private int bits = INITIAL_BITS;

  public KeyTable(StatementMemory memory) {
    this.memory = memory;
    this.keys = new SpillList<>(memory, Object.class);
    this.slots = new LongArray(memory);
  }

  /** Returns the key's number, or -1 if it is absent. */
  public int find(Object key) {
    return number(slots.get(slotOf(key, HashKey.hash(key))));
  }

  /** Returns the key's number. An absent key is added, and gets the previous {@link #size}. */
  public int intern(Object key) {
    int hash = HashKey.hash(key);
    long slot = slotOf(key, hash);
    int number = number(slots.get(slot));
    if (number >= 0) {
      return number;
    }
    keys.add(key);
    slots.set(slot, (long) hash << Integer.SIZE | keys.size());
    if (keys.size() > 1L << (bits - 1)) {
      resize();
    }
    return keys.size() - 1;
  }

  /** Returns whether the key was absent. */
  public boolean add(Object key) {
    int before = size();
    return intern(key) == before;
  }

  public int size() {
    return keys.size();
  }

  public Object key(int number) {
    return keys.get(number);
  }

  /** The slot of the key, or the empty one where it belongs. */
  private long slotOf(Object key, int hash) {
    long slot = home(hash);
    for (int probes = 1; ; probes++, slot = following(slot)) {
      long entry = slots.get(slot);
      if (entry == 0 || (hash(entry) == hash && HashKey.equal(key, keys.get(number(entry))))) {
        return slot;
      }
      if ((probes & LONG_PROBE_MASK) == 0) {
        memory.checkInterrupted();
      }
    }
  }

  private void resize() {
    try (LongArray old = slots) {
      long oldLength = 1L << bits++;
      slots = new LongArray(memory);
      slots.ensureLength(1L << bits);
      for (long i = 0; i < oldLength; i++) {
        long entry = old.get(i);
        if (entry != 0) {
          long slot = home(hash(entry));
          while (slots.get(slot) != 0) {
            slot = following(slot);
          }
          slots.set(slot, entry);
        }
      }
    }
  }

  private long home(int hash) {
    return Integer.toUnsignedLong(hash) >>> (Integer.SIZE - bits);
  }

  private long following(long slot) {
    return (slot + 1) & ((1L << bits) - 1);
  }

  private static int hash(long entry) {
    return (int) (entry >>> Integer.SIZE);
  }

  private static int number(long entry) {
    return (int) entry - 1;
  }

  /** Other threads can search a table that is in memory and no longer changes. */
  public boolean inMemory() {
    return keys.inMemory() && slots.inMemory();
  }

  /** Releases the storage. The table is empty afterwards, and can be used again. */
  @Override
  public void close() {
    bits = INITIAL_BITS;
    try (keys) {
      slots.close();
    }
  }
}
