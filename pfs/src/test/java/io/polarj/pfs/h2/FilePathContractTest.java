package io.polarj.pfs.h2;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.pfs.nio.PolarFileSystemProvider;
import io.polarj.pfs.volume.TestVolume;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.h2.message.DbException;
import org.h2.store.fs.FilePath;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that H2 gets the same results from a volume as from a local disk. */
final class FilePathContractTest {
  @TempDir Path directory;

  @FunctionalInterface
  private interface Question {
    Object ask() throws IOException;
  }

  /** Records the results of a file system: values and error types. */
  private static final class Answers {
    private final String base;
    private final List<String> given = new ArrayList<>();

    Answers(String base) {
      this.base = base;
    }

    FilePath at(String name) {
      return FilePath.get(base + "/" + name);
    }

    void ask(String what, Question question) {
      String answer;
      try {
        answer = String.valueOf(question.ask()).replace(base, "");
      } catch (DbException e) {
        answer = "error " + e.getErrorCode();
      } catch (IOException e) {
        answer = e.getClass().getSimpleName();
      }
      given.add(what + ": " + answer);
    }

    void act(String what, Runnable action) {
      ask(
          what,
          () -> {
            action.run();
            return "done";
          });
    }
  }

  private static void askOf(Answers answers, String name) {
    FilePath path = answers.at(name);
    answers.ask(name + " size", path::size);
    answers.ask(name + " exists", path::exists);
    answers.ask(name + " isDirectory", path::isDirectory);
    answers.ask(name + " isRegularFile", path::isRegularFile);
    answers.ask(name + " canWrite", path::canWrite);
    answers.ask(name + " has a time", () -> path.lastModified() > 0);
    answers.ask(name + " entries", path::newDirectoryStream);
    answers.ask(name + " parent", path::getParent);
    answers.ask(name + " real path", path::toRealPath);
    answers.ask(
        name + " opens",
        () -> {
          path.open("r").close();
          return "yes";
        });
  }

  private static List<String> answersOf(String base) {
    Answers answers = new Answers(base);
    askOf(answers, "none");
    askOf(answers, "none/below");
    answers.act("delete none", answers.at("none")::delete);
    answers.act("move none", () -> answers.at("none").moveTo(answers.at("x"), false));
    answers.ask("create without a parent", answers.at("none/below")::createFile);
    answers.act("directory without a parent", answers.at("none/below")::createDirectory);
    answers.ask("create", answers.at("f")::createFile);
    answers.ask("create again", answers.at("f")::createFile);
    askOf(answers, "f");
    answers.act("directory", answers.at("d")::createDirectory);
    answers.act("directory again", answers.at("d")::createDirectory);
    answers.act("directory in place of a file", answers.at("f")::createDirectory);
    answers.ask(
        "stream makes the directories above",
        () -> {
          try (OutputStream out = answers.at("d/new/g").newOutputStream(false)) {
            out.write(1);
          }
          return answers.at("d/new/g").size();
        });
    answers.ask(
        "temporary file makes them too",
        () -> {
          FilePath made = answers.at("d/temporary/t").createTempFile(".tmp", false);
          return made.exists() + " " + made.getParent();
        });
    answers.act("move onto a file", () -> answers.at("f").moveTo(answers.at("d/new/g"), false));
    answers.act("replace a file", () -> answers.at("f").moveTo(answers.at("d/new/g"), true));
    answers.ask("size of what replaced it", answers.at("d/new/g")::size);
    answers.act("delete what is not empty", answers.at("d/new")::delete);
    return answers.given;
  }

  @Test
  void volumeBehavesLikeALocalDisk() throws IOException {
    PolarFilePath.register();
    try (TestVolume volume = TestVolume.make(64L << 20);
        FileSystem mounted = PolarFileSystemProvider.mounted("contract", volume.mounted())) {
      Files.createDirectory(mounted.getPath("/base"));
      assertThat(answersOf("pfs://contract/base"))
          .containsExactlyElementsOf(answersOf(directory.toRealPath().toString()));
    }
  }
}
