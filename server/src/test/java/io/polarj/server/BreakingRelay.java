package io.polarj.server;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;

/** Forwards loopback connections, and can break them in the middle of a large transfer. */
final class BreakingRelay implements AutoCloseable {
  private static final int BYTES_BEFORE_BREAK = 100_000;

  private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  final AtomicInteger breaksLeft = new AtomicInteger();

  BreakingRelay(int serverPort) throws IOException {
    inBackground(() -> {
      while (true) {
        Socket client = listener.accept();
        Socket server = new Socket(InetAddress.getLoopbackAddress(), serverPort);
        inBackground(() -> forward(client, server));
        inBackground(() -> forward(server, client));
      }
    });
  }

  /** Each task ends with an exception when its socket is closed. */
  private static void inBackground(Callable<Void> task) {
    Thread.startVirtualThread(new FutureTask<>(task));
  }

  private Void forward(Socket from, Socket to) throws IOException {
    try (from;
        to) {
      byte[] buffer = new byte[8192];
      long total = 0;
      for (int read; (read = from.getInputStream().read(buffer)) > 0; ) {
        total += read;
        if (total > BYTES_BEFORE_BREAK && breaksLeft.getAndUpdate(n -> Math.max(0, n - 1)) > 0) {
          break;
        }
        to.getOutputStream().write(buffer, 0, read);
      }
      return null;
    }
  }

  int port() {
    return listener.getLocalPort();
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }
}
