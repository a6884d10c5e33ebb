package io.polarj.platform.spill;

/** How objects of one type are stored in a temporary file. A record is at least one byte long. */
public interface RecordFormat<T> {
  void write(T value, SpillFile file);

  T read(SpillReader reader);
}
