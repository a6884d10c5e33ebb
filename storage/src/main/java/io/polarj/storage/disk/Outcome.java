package io.polarj.storage.disk;

import java.io.IOException;

/** Called once with the result of an asynchronous step. Either the value or the error is null. */
@FunctionalInterface
public interface Outcome<T> {
  void completed(T value, IOException error);
}
