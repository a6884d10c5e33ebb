package io.polarj.server.security;

import io.polarj.platform.disk.PrivateFiles;
import io.polarj.platform.net.tls.MutualTls;
import io.polarj.platform.net.tls.Pem;
import io.polarj.server.config.CtrlKeys;
import io.polarj.server.config.SecurityDirectory;
import io.polarj.server.config.StartException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A cluster's certificate authority: a directory with its key, the cluster's secrets, and one
 * subdirectory for each host. The authority's key is never in a host's subdirectory. Every file is
 * replaced atomically, so an interrupted run can be repeated.
 */
public final class CertificateAuthority {
  /** The authority's private key and certificate. */
  static final String KEY_FILE = "authority.pem";

  private static final String HOSTS_FILE = "hosts.txt";
  private static final Set<String> OWN_FILES =
      Set.of(KEY_FILE, HOSTS_FILE, MutualTls.AUTHORITY_FILE, SecurityDirectory.SECRETS_FILE);
  private static final SecureRandom RANDOM = new SecureRandom();

  private final Path directory;
  private final Certificates signer;

  /** Opens the authority in the directory, and creates it if there is none. */
  public CertificateAuthority(Path directory) {
    this.directory = directory;
    try {
      if (!exists(directory)) {
        create();
      }
      signer = Certificates.read(directory.resolve(KEY_FILE));
      X509Certificate certificate = Pem.read(directory.resolve(KEY_FILE)).certificates().getFirst();
      createIfMissing(
          MutualTls.AUTHORITY_FILE, Pem.block(Pem.CERTIFICATE, certificate.getEncoded()));
    } catch (IOException | GeneralSecurityException e) {
      throw failure(e);
    }
  }

  public static boolean exists(Path directory) {
    return Files.exists(directory.resolve(KEY_FILE));
  }

  private void create() throws IOException, GeneralSecurityException {
    PrivateFiles.createDirectories(directory);
    if (Files.exists(directory.resolve(MutualTls.AUTHORITY_FILE))) {
      throw new IOException(
          KEY_FILE
              + " is missing. Name the directory in which the authority was created, or an empty"
              + " one for a new authority");
    }
    createIfMissing(
        SecurityDirectory.SECRETS_FILE,
        "# Settings that are the same on every host. polarj.conf overrides them.\n"
            + (CtrlKeys.CTRL_HTTP_TOKEN.name() + " = " + randomHex(24) + "\n")
            + ("user.root.password = " + randomHex(16) + "\n"));
    PrivateFiles.write(directory.resolve(KEY_FILE), Certificates.newAuthority("PolarJ authority"));
  }

  private void createIfMissing(String name, String text) throws IOException {
    if (Files.notExists(directory.resolve(name))) {
      PrivateFiles.write(directory.resolve(name), text);
    }
  }

  /** The known hosts with their addresses, in the order of their names. */
  public Map<String, List<String>> hosts() {
    Path file = directory.resolve(HOSTS_FILE);
    try {
      List<String> lines = Files.exists(file) ? Files.readAllLines(file) : List.of();
      return parseHosts(lines.stream().filter(line -> !line.isBlank()).toList());
    } catch (IOException e) {
      throw failure(e);
    }
  }

  /**
   * Records hosts for later certificates. A known host without addresses keeps its present ones.
   */
  public void add(Map<String, List<String>> added) {
    Map<String, List<String>> hosts = hosts();
    added.forEach((host, addresses) ->
        hosts.merge(host, addresses, (old, given) -> given.isEmpty() ? old : given));
    StringBuilder text = new StringBuilder();
    hosts.forEach((host, addresses) ->
        text.append(addresses.isEmpty() ? host : host + "=" + String.join(",", addresses))
            .append('\n'));
    try {
      PrivateFiles.write(directory.resolve(HOSTS_FILE), text.toString());
    } catch (IOException e) {
      throw failure(e);
    }
  }

  /**
   * Gives a host a new key and certificate, and returns the directory to copy to it. The
   * certificate names every known host, because any of them may relay a client to this one.
   */
  public Path issue(String host, List<String> addresses, Duration validity) {
    checkNames(host, addresses);
    add(Map.of(host, addresses));
    List<String> names =
        hosts().entrySet().stream()
            .flatMap(each -> Stream.concat(Stream.of(each.getKey()), each.getValue().stream()))
            .toList();
    Path bundle = directory.resolve(host);
    Path file = bundle.resolve(MutualTls.HOST_FILE);
    try {
      PrivateFiles.createDirectories(bundle);
      for (String shared : List.of(MutualTls.AUTHORITY_FILE, SecurityDirectory.SECRETS_FILE)) {
        PrivateFiles.write(bundle.resolve(shared), Files.readString(directory.resolve(shared)));
      }
      KeyPair keys = Certificates.newKeys();
      PrivateFiles.write(
          file,
          Certificates.withKey(keys, signer.forHost(host, names, keys.getPublic(), validity)));
      return bundle;
    } catch (IOException | GeneralSecurityException e) {
      throw failure(e);
    }
  }

  /** Parses entries of the form {@code HOST[=ADDRESS,...]}. */
  static Map<String, List<String>> parseHosts(List<String> entries) {
    Map<String, List<String>> hosts = new TreeMap<>();
    for (String entry : entries) {
      String[] parts = entry.strip().split("=", 2);
      List<String> addresses = parts.length == 1 ? List.of() : List.of(parts[1].split(",", -1));
      checkNames(parts[0], addresses);
      if (hosts.put(parts[0], addresses) != null) {
        throw new StartException("the host " + parts[0] + " is named twice");
      }
    }
    return hosts;
  }

  public static void checkNames(String host, List<String> addresses) {
    if (!host.matches("\\p{Alnum}[\\w.-]{0,63}") || OWN_FILES.contains(host)) {
      throw new StartException(
          "'" + host + "' is not a host name: use up to 64 letters, digits, dots and dashes");
    }
    for (String address : addresses) {
      if (!isAddress(address)) {
        throw new StartException("'" + address + "' is not a host name or an IP address");
      }
    }
  }

  static boolean isAddress(String text) {
    return text.matches("\\w[\\w.-]{0,252}|\\p{XDigit}*:\\p{XDigit}*:[\\p{XDigit}:.]*");
  }

  private static String randomHex(int bytes) {
    byte[] random = new byte[bytes];
    RANDOM.nextBytes(random);
    return HexFormat.of().formatHex(random);
  }

  private StartException failure(Exception e) {
    String reason = e.getClass() == IOException.class ? e.getMessage() : e.toString();
    return new StartException("cannot use the authority in " + directory + ": " + reason, e);
  }
}
