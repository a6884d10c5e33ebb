package io.polarj.server.security;

import io.polarj.platform.net.tls.Pem;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.List;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.NullMarked;

/** Issues client certificates, in the key stores that JDBC drivers read. */
@NullMarked
public final class TestAuthority {
  public static final String PASSWORD = "changeit";

  private final Path directory;
  private final Certificates certificates;

  /** Two authorities of the same name have different keys. */
  public TestAuthority(Path directory, String name) throws GeneralSecurityException {
    this.directory = directory;
    certificates = new Certificates(new X500Principal("CN=" + name), Certificates.newKeys());
  }

  public String pem() throws IOException, GeneralSecurityException {
    return certificates.forAuthority(Duration.ofDays(1));
  }

  /** Returns a PKCS 12 file for the subject {@code CN=name}. A negative validity has expired. */
  public Path issue(String name, Duration validity) throws IOException, GeneralSecurityException {
    KeyPair keys = Certificates.newKeys();
    Path file = Files.createTempFile(directory, name, ".p12");
    Files.writeString(file, certificates.forHost(name, List.of(), keys.getPublic(), validity));
    Certificate[] chain = Pem.read(file).certificates().toArray(Certificate[]::new);
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    store.setKeyEntry(name, keys.getPrivate(), PASSWORD.toCharArray(), chain);
    try (OutputStream out = Files.newOutputStream(file)) {
      store.store(out, PASSWORD.toCharArray());
    }
    return file;
  }
}
