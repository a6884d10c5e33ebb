package io.polarj.sql.exec.load;

import java.io.IOException;
import java.io.InputStream;

/** Opens the file that LOAD DATA names, or throws the SQL error that refuses it. */
@FunctionalInterface
public interface FileSource {
  InputStream open(String name) throws IOException;
}
