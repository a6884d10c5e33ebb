package io.polarj.logstore.control;

import io.polarj.logstore.protocol.Member;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The running log nodes and page servers that hold no data. */
@NullMarked
public record Spares(List<Member> logNodes, List<Member> pageServers) {
  public List<Member> all() {
    return Stream.concat(logNodes.stream(), pageServers.stream()).toList();
  }
}
