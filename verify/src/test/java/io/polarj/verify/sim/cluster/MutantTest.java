package io.polarj.verify.sim.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.polarj.platform.sim.mutation.MutantLoader;
import io.polarj.verify.sim.rewrite.Redirect;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@NullMarked
class MutantTest {
  /** After a refactoring, a mutant could otherwise change nothing. */
  @ParameterizedTest
  @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
  void eachMutantChangesACallThatExists(Mutant mutant) {
    assertThat(mutant.mutations()).isNotEmpty();
    assertThatCode(() -> new MutantLoader(mutant.mutations())).doesNotThrowAnyException();
  }

  @Test
  void theWatchesObserveCallsThatExist() throws IOException {
    for (List<Redirect> watch : List.of(FlushWatch.REDIRECTS, LeaseWatch.REDIRECTS)) {
      assertThat(watch).isNotEmpty();
      for (Redirect redirect : watch) {
        assertThat(membersUsedBy(redirect.callers()))
            .contains(redirect.owner() + "." + redirect.method());
      }
    }
  }

  private static List<String> membersUsedBy(String className) throws IOException {
    List<String> members = new ArrayList<>();
    try (InputStream in = ClassLoader.getSystemResourceAsStream(className + ".class")) {
      for (PoolEntry entry : ClassFile.of().parse(in.readAllBytes()).constantPool()) {
        if (entry instanceof MemberRefEntry member) {
          members.add(member.owner().asInternalName() + "." + member.name().stringValue());
        }
      }
    }
    return members;
  }
}
