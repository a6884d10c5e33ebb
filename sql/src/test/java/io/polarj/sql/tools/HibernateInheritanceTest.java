package io.polarj.sql.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.sql.protocol.ServerFixture;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Inheritance;
import jakarta.persistence.InheritanceType;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.hibernate.SessionFactory;
import org.hibernate.cfg.Configuration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Hibernate runs bulk statements on a JOINED hierarchy through temporary tables. */
@Tag("slow")
class HibernateInheritanceTest {
  @Entity(name = "Vehicle")
  @Inheritance(strategy = InheritanceType.JOINED)
  static class Vehicle {
    @Id long id;
    int price;
  }

  @Entity(name = "Truck")
  static class Truck extends Vehicle {
    int axles;
  }

  @Entity(name = "Bus")
  static class Bus extends Vehicle {
    int seats;
  }

  @TempDir Path directory;
  private final List<String> statements = new ArrayList<>();

  @Test
  void bulkStatementsChangeEveryTableOfTheHierarchyAtomically() throws Exception {
    try (ServerFixture server = ServerFixture.start(directory);
        SessionFactory factory = open(server)) {
      assertThat(
              change(factory, "insert into Truck (id, price, axles) values (1, 10, 2), (2, 20, 3)"))
          .isEqualTo(2);
      assertThat(
              change(
                  factory,
                  "insert into Bus (id, price, seats) select id + 2, price + 1, 40 from Truck"))
          .isEqualTo(2);
      assertThat(change(factory, "update Truck set price = price * 3, axles = 5 where axles > 2"))
          .isOne();
      assertThat(change(factory, "delete from Vehicle where price < 15")).isEqualTo(2);
      // Creating and dropping the temporary table must not commit.
      factory.inSession(session -> {
        session.beginTransaction();
        assertThat(
                session.createMutationQuery("update Bus set price = 0, seats = 0").executeUpdate())
            .isOne();
        session.getTransaction().rollback();
      });

      List<Vehicle> left =
          factory.fromSession(session ->
              session.createSelectionQuery("from Vehicle order by id", Vehicle.class).list());
      assertThat(left).extracting(vehicle -> vehicle.price).containsExactly(60, 21);
      assertThat(((Truck) left.getFirst()).axles).isEqualTo(5);
      assertThat(((Bus) left.getLast()).seats).isEqualTo(40);
      assertThat(statements).as("uses a temporary table").anyMatch(sql -> sql.contains("HT_"));
    }
  }

  private static int change(SessionFactory factory, String hql) {
    return factory.fromTransaction(session -> session.createMutationQuery(hql).executeUpdate());
  }

  private SessionFactory open(ServerFixture server) {
    return new Configuration()
        .addAnnotatedClasses(Vehicle.class, Truck.class, Bus.class)
        .setProperty(
            "jakarta.persistence.jdbc.url",
            "jdbc:mysql://127.0.0.1:" + server.port() + "/test?user=root")
        .setProperty("hibernate.hbm2ddl.auto", "create-only")
        .setProperty("hibernate.hbm2ddl.halt_on_error", true)
        .setStatementInspector(sql -> {
          statements.add(sql);
          return sql;
        })
        .buildSessionFactory();
  }
}
