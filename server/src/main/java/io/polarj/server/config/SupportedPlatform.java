package io.polarj.server.config;

/** Refuses a platform whose system calls PolarJ does not know, before it makes any. */
public final class SupportedPlatform {
  private SupportedPlatform() {}

  public static void require() {
    String system = System.getProperty("os.name");
    String processor = System.getProperty("os.arch");
    if (!system.equals("Linux") || !processor.matches("amd64|x86_64|aarch64")) {
      throw new StartException(
          "%s on %s is not supported; run PolarJ on 64-bit Linux, for example in a virtual machine"
              .formatted(system, processor));
    }
  }
}
