package io.polarj.sql.exec.write;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.sql.protocol.ServerFixture;
import jakarta.persistence.CascadeType;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToMany;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.OneToOne;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.Set;
import org.hibernate.SessionFactory;
import org.hibernate.annotations.OnDelete;
import org.hibernate.annotations.OnDeleteAction;
import org.hibernate.cfg.Configuration;
import org.hibernate.exception.ConstraintViolationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Hibernate creates, reads back, uses and drops a schema with relations. */
class HibernateRelationsTest {
  @Entity(name = "Author")
  static class Author {
    @Id
    @GeneratedValue(strategy = GenerationType.IDENTITY)
    Long id;

    @OneToOne(cascade = CascadeType.PERSIST)
    Author mentor;
  }

  @Entity(name = "Book")
  static class Book {
    @Id @GeneratedValue Long id;

    @ManyToOne(optional = false, cascade = CascadeType.PERSIST)
    @OnDelete(action = OnDeleteAction.CASCADE)
    Author author;

    @ManyToMany(cascade = CascadeType.PERSIST)
    Set<Tag> tags = new HashSet<>();
  }

  @Entity(name = "Tag")
  static class Tag {
    @Id String label = "fiction";
  }

  @Test
  void schemaWithRelationsWorksUnmodified(@TempDir Path directory) throws Exception {
    try (ServerFixture server = ServerFixture.start(directory)) {
      String address = "://127.0.0.1:" + server.port() + "/test?user=root";
      String url = "jdbc:mysql" + address;
      open(url, "create-only").close();
      // An update that failed to recognize the existing keys would add them again and fail.
      try (SessionFactory factory = open(url, "update")) {
        factory.getSchemaManager().validateMappedObjects();
        assertMetadata(url);
        assertMetadata(url + "&useInformationSchema=false");
        assertMetadata("jdbc:mariadb" + address);
        changeRows(factory);
      }
      open(url, "drop").close();
      try (Connection connection = DriverManager.getConnection(url)) {
        assertThat(connection.getMetaData().getTables("test", null, "%", null).next()).isFalse();
      }
    }
  }

  private static void changeRows(SessionFactory factory) {
    Book book = new Book();
    book.author = new Author();
    book.author.mentor = new Author();
    book.tags.add(new Tag());
    factory.inTransaction(session -> session.persist(book));

    assertThatThrownBy(() -> remove(factory, book.author.mentor))
        .isInstanceOf(ConstraintViolationException.class);
    assertThatThrownBy(() -> remove(factory, book.author)).hasMessageContaining("Book_Tag");
    factory.inTransaction(session -> session.find(Book.class, book.id).tags.clear());
    remove(factory, book.author);
    factory.inSession(session -> assertThat(session.find(Book.class, book.id)).isNull());
  }

  private static void remove(SessionFactory factory, Author author) {
    factory.inTransaction(session -> session.remove(session.find(Author.class, author.id)));
  }

  private static void assertMetadata(String url) throws SQLException {
    String cascade = "Book.author_id Author.id " + DatabaseMetaData.importedKeyCascade;
    try (Connection connection = DriverManager.getConnection(url)) {
      DatabaseMetaData metadata = connection.getMetaData();
      assertThat(keys(metadata.getImportedKeys("test", null, "Book")))
          .as(url)
          .containsExactly(cascade);
      assertThat(keys(metadata.getExportedKeys("test", null, "Author")))
          .as(url)
          .hasSize(2)
          .contains(cascade);
      assertThat(keys(metadata.getCrossReference("test", null, "Author", "test", null, "Book")))
          .as(url)
          .containsExactly(cascade);
    }
  }

  /** Connector/J repeats an exported key for each unique key of the parent, also on MySQL. */
  private static Set<String> keys(ResultSet rows) throws SQLException {
    Set<String> keys = new HashSet<>();
    while (rows.next()) {
      String child = rows.getString("FKTABLE_NAME") + "." + rows.getString("FKCOLUMN_NAME");
      String parent = rows.getString("PKTABLE_NAME") + "." + rows.getString("PKCOLUMN_NAME");
      keys.add(child + " " + parent + " " + rows.getInt("DELETE_RULE"));
    }
    return keys;
  }

  private static SessionFactory open(String url, String schemaAction) {
    return new Configuration()
        .addAnnotatedClasses(Author.class, Book.class, Tag.class)
        .setProperty("jakarta.persistence.jdbc.url", url)
        .setProperty("hibernate.hbm2ddl.auto", schemaAction)
        .setProperty("hibernate.hbm2ddl.halt_on_error", true)
        .buildSessionFactory();
  }
}
