package io.polarj.server.security;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.polarj.platform.disk.PrivateFiles;
import io.polarj.platform.net.tls.MutualTls;
import io.polarj.platform.net.tls.Pem;
import io.polarj.server.config.ClientKeys;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The certificate that a cluster creates for its SQL ports when it has no other. Its authority is
 * used for nothing else, and outlives the certificate, so a client that trusts {@code ca.pem} keeps
 * working after a renewal. Only the process that has locked the data directory writes the files.
 */
@NullMarked
public final class GeneratedCertificate {
  private static final Logger LOG = LoggerFactory.getLogger(GeneratedCertificate.class);

  /** The private key and the certificate that the SQL ports present. */
  static final String SERVER_FILE = "server.pem";

  private static final Duration VALIDITY = Duration.ofDays(10 * 365);
  private static final Duration RENEWAL_MARGIN = Duration.ofDays(2 * 365);
  private static final Path KERNEL_HOST_NAME = Path.of("/proc/sys/kernel/hostname");

  private final Path directory;
  private final Path authorityFile;
  private final Path serverFile;

  GeneratedCertificate(Path directory) {
    this.directory = directory;
    authorityFile = directory.resolve(CertificateAuthority.KEY_FILE);
    serverFile = directory.resolve(SERVER_FILE);
  }

  /**
   * Creates or renews the certificate if the settings call for one. Runs before the roles start.
   */
  public static void prepare(Settings settings, boolean newCluster) {
    settings
        .generatedTlsDirectory()
        .filter(directory ->
            newCluster
                || Files.exists(directory)
                || settings.get(ClientKeys.TLS_GENERATE) == ClientKeys.TlsGeneration.ALWAYS)
        .ifPresent(directory ->
            new GeneratedCertificate(directory).update(names(settings), Instant.now()));
  }

  /** The names under which clients reach this host, without asking a name server. */
  private static List<String> names(Settings settings) {
    return Stream.of(settings.sqlHost(), settings.get(ClientKeys.MYSQL_HOST), hostName(), "::1")
        .filter(name -> CertificateAuthority.isAddress(name) && !name.matches("[0.:]+"))
        .toList();
  }

  private static String hostName() {
    try {
      return Files.readString(KERNEL_HOST_NAME).strip();
    } catch (IOException e) {
      LOG.debug("the generated certificate will not name this machine", e);
      return "localhost";
    }
  }

  /** A failed renewal, as on a full disk, does not stop a cluster that has a certificate. */
  void update(List<String> names, Instant now) {
    try {
      PrivateFiles.createDirectories(directory);
      restrict(authorityFile);
      restrict(serverFile);
      Certificates signer = authority(now);
      if (!isCurrent(signer, names, now)) {
        KeyPair keys = Certificates.newKeys();
        String certificate = signer.forHost("PolarJ server", names, keys.getPublic(), VALIDITY);
        PrivateFiles.write(serverFile, Certificates.withKey(keys, certificate));
      }
    } catch (IOException | GeneralSecurityException e) {
      String message =
          "cannot %s the certificate in %s: %s. Delete the files there to get new ones, or set"
              + " tls.generate = never";
      if (Files.notExists(serverFile)) {
        throw new StartException(message.formatted("create", directory, e), e);
      }
      LOG.warn("{}", message.formatted("renew", directory, e));
    }
  }

  /** A copy of the directory, or the fsGroup of a Kubernetes volume, may have opened the keys. */
  private static void restrict(Path file) throws IOException {
    if (Files.exists(file)
        && !PrivateFiles.FILE_MODE.value().containsAll(Files.getPosixFilePermissions(file))) {
      LOG.warn("{} holds a private key, and its permissions are reset to 600", file);
      Files.setPosixFilePermissions(file, PrivateFiles.FILE_MODE.value());
    }
  }

  private Certificates authority(Instant now) throws IOException, GeneralSecurityException {
    if (Files.notExists(authorityFile) || expiresSoon(certificate(authorityFile), now)) {
      PrivateFiles.write(authorityFile, Certificates.newAuthority("PolarJ generated authority"));
    }
    Path published = directory.resolve(MutualTls.AUTHORITY_FILE);
    String text = Pem.block(Pem.CERTIFICATE, certificate(authorityFile).getEncoded());
    if (Files.notExists(published) || !Files.readString(published, ISO_8859_1).equals(text)) {
      PrivateFiles.write(published, text);
    }
    return Certificates.read(authorityFile);
  }

  private boolean isCurrent(Certificates signer, List<String> names, Instant now) {
    try {
      X509Certificate certificate = certificate(serverFile);
      var _ = Pem.read(serverFile).privateKey();
      certificate.verify(signer.authorityKeys().getPublic());
      Set<String> covered = new HashSet<>();
      for (List<?> entry :
          Objects.requireNonNullElse(
              certificate.getSubjectAlternativeNames(), List.<List<?>>of())) {
        covered.add(canonical(String.valueOf(entry.get(1))));
      }
      return !expiresSoon(certificate, now)
          && certificate.getNotBefore().toInstant().isBefore(now)
          && names.stream().map(GeneratedCertificate::canonical).allMatch(covered::contains);
    } catch (IOException | GeneralSecurityException e) {
      LOG.debug("{} needs to be issued", serverFile, e);
      return false;
    }
  }

  /** An IPv6 address has several spellings. */
  private static String canonical(String name) {
    return name.contains(":") ? InetAddress.ofLiteral(name).getHostAddress() : name;
  }

  private static X509Certificate certificate(Path file) throws IOException {
    return Pem.read(file).certificates().getFirst();
  }

  private static boolean expiresSoon(X509Certificate certificate, Instant now) {
    return certificate.getNotAfter().toInstant().isBefore(now.plus(RENEWAL_MARGIN));
  }
}
