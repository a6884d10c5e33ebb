package io.polarj.sql.exec.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.sql.session.CommandEffects;
import io.polarj.sql.session.FileExport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An export that competes with its own retry, or with another writer of its name. */
@NullMarked
final class StagedFileTest implements CommandEffects {
  private final List<FileExport> announced = new ArrayList<>();
  private final Path directory;
  private final Path target;
  private final ServerFiles files;

  StagedFileTest(@TempDir Path directory) {
    this.directory = directory;
    target = directory.resolve("f");
    files = new ServerFiles(directory.toString());
  }

  @Override
  public void beforeExport(FileExport file) {
    announced.add(file);
  }

  private StagedFile begin() throws IOException {
    StagedFile file = new StagedFile(files, "f", this);
    file.output().write('1');
    assertThat(target).doesNotExist();
    return file;
  }

  @Test
  void aWithdrawnAttemptCannotPublish() throws IOException {
    try (StagedFile file = begin()) {
      StagedFile.withdraw(files, announced.getLast());
      assertThatThrownBy(file::publish).isInstanceOf(NoSuchFileException.class);
      assertThat(directory).isEmptyDirectory();
    }
  }

  @Test
  void anotherWritersFileIsNeitherReplacedNorWithdrawn() throws IOException {
    try (StagedFile file = begin()) {
      Files.writeString(target, "2");
      assertThatThrownBy(file::publish).hasMessageContaining("already exists");
    }
    for (FileExport export : announced) {
      StagedFile.withdraw(files, export);
    }
    assertThat(target).hasContent("2");
  }

  @Test
  void aSuccessorOnAnotherHostKeepsTheFilesThere(@TempDir Path other) throws IOException {
    try (StagedFile file = begin()) {
      file.publish();
    }
    Files.copy(target, other.resolve("f"));
    StagedFile.withdraw(new ServerFiles(other.toString()), announced.getLast());
    StagedFile.withdraw(new ServerFiles(other + "/absent"), announced.getLast());
    assertThat(other.resolve("f")).hasContent("1");
    StagedFile.withdraw(files, announced.getLast());
    assertThat(directory).isEmptyDirectory();
  }
}
