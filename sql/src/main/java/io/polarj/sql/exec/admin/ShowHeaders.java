package io.polarj.sql.exec.admin;

import io.polarj.sql.parse.ast.Show;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * The columns of the SHOW statements that take LIKE or WHERE. They follow from the text alone, so
 * preparing such a statement reads no catalog and reveals nothing.
 */
@NullMarked
final class ShowHeaders {
  static final String[] PROGRAM_CONTEXT = {
    "character_set_client", "collation_connection", "Database Collation"
  };

  private ShowHeaders() {}

  /** A table without rows. {@code schema} supplies the database that SHOW TABLES lists. */
  static ShowTable of(Show show, Supplier<String> schema) {
    ShowTable table = new ShowTable();
    return switch (show.kind()) {
      case DATABASES -> table.text("Database").withPatternInHeader();
      case TABLES -> {
        table.text("Tables_in_" + schema.get()).withPatternInHeader();
        yield show.full() ? table.text("Table_type") : table;
      }
      case TABLE_STATUS -> tableStatus();
      case OPEN_TABLES -> table.text("Database", "Table").number("In_use", "Name_locked");
      case COLUMNS -> columns(show.full());
      case INDEXES -> indexes();
      case TRIGGERS -> triggers();
      case EVENTS -> events();
      case PROCEDURE_STATUS, FUNCTION_STATUS -> routines();
      case GLOBAL_VARIABLES, VARIABLES, GLOBAL_STATUS, STATUS ->
          table.text("Variable_name", "Value");
      case COLLATION ->
          table
              .text("Collation", "Charset")
              .number("Id")
              .text("Default", "Compiled")
              .number("Sortlen")
              .text("Pad_attribute");
      case CHARACTER_SET ->
          table.text("Charset", "Description", "Default collation").number("Maxlen");
      default -> throw new IllegalArgumentException("takes no filter: SHOW " + show.kind());
    };
  }

  private static ShowTable tableStatus() {
    return new ShowTable()
        .text("Name", "Engine")
        .number("Version")
        .text("Row_format")
        .number("Rows", "Avg_row_length", "Data_length", "Max_data_length")
        .number("Index_length", "Data_free", "Auto_increment")
        .time("Create_time", 0)
        .time("Update_time", 0)
        .time("Check_time", 0)
        .text("Collation")
        .number("Checksum")
        .text("Create_options", "Comment");
  }

  private static ShowTable columns(boolean full) {
    ShowTable table = new ShowTable().text("Field").longText("Type");
    if (full) {
      table.text("Collation");
    }
    table.text("Null", "Key").longText("Default").text("Extra");
    return full ? table.text("Privileges", "Comment") : table;
  }

  private static ShowTable indexes() {
    return new ShowTable()
        .text("Table")
        .number("Non_unique")
        .text("Key_name")
        .number("Seq_in_index")
        .text("Column_name", "Collation")
        .number("Cardinality", "Sub_part")
        .text("Packed", "Null", "Index_type", "Comment", "Index_comment", "Visible")
        .text("Expression");
  }

  private static ShowTable triggers() {
    return new ShowTable()
        .text("Trigger", "Event", "Table")
        .matchesPattern()
        .longText("Statement")
        .text("Timing")
        .time("Created", 2)
        .text("sql_mode", "Definer")
        .text(PROGRAM_CONTEXT);
  }

  private static ShowTable events() {
    return new ShowTable()
        .text("Db", "Name")
        .matchesPattern()
        .text("Definer", "Time zone", "Type")
        .time("Execute at", 0)
        .text("Interval value", "Interval field")
        .time("Starts", 0)
        .time("Ends", 0)
        .text("Status")
        .number("Originator")
        .text(PROGRAM_CONTEXT);
  }

  private static ShowTable routines() {
    return new ShowTable()
        .text("Db", "Name")
        .matchesPattern()
        .text("Type", "Definer")
        .time("Modified", 0)
        .time("Created", 0)
        .text("Security_type", "Comment")
        .text(PROGRAM_CONTEXT);
  }
}
