package io.polarj.server;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.InputStream;
import java.util.Properties;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.IVersionProvider;

/** The answer to {@code --version}. The build writes the pom's version into a resource. */
@NullMarked
final class Version implements IVersionProvider {
  private static final String RESOURCE = "version.properties";

  @Override
  public String[] getVersion() throws IOException {
    Properties build = new Properties();
    try (InputStream in = Version.class.getResourceAsStream(RESOURCE)) {
      build.load(requireNonNull(in, RESOURCE + " is not on the class path; build with Maven"));
    }
    return new String[] {"PolarJ " + build.getProperty("version")};
  }
}
