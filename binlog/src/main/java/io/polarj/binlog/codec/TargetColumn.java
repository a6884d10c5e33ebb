package io.polarj.binlog.codec;

import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.SetValues;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.EvalContext;
import io.polarj.sql.expr.convert.StoreConversion;
import io.polarj.sql.value.temporal.DateFields;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The local column that receives a source's values. It refuses those that do not fit. */
@NullMarked
record TargetColumn(ColumnDef column, EvalContext context) {
  /** Decodes and pads a string. */
  Object convert(Object value) {
    return StoreConversion.exactly(value, column, context);
  }

  /** A date with a zero part is stored, or refused, like the same date in a statement. */
  Object date(DateFields fields) {
    TypeKind kind = column.type().kind();
    if (fields.isPastEndOfMonth() && (kind == TypeKind.DATE || kind == TypeKind.DATETIME)) {
      StoreConversion.requireFormat(fields, context.session());
      return kind == TypeKind.DATE ? fields.toValue().toLocalDate() : fields.toValue();
    }
    if (!fields.isCalendarDate()) {
      return convert(PackedTemporals.format(fields));
    }
    return kind == TypeKind.DATE ? fields.toDate() : fields.toDateTime();
  }

  /** The value of an ENUM's number, or of a SET's bits. */
  String members(long number) {
    List<String> members = column.type().members();
    boolean set = column.type().kind() == TypeKind.SET;
    if ((set ? Long.SIZE - Long.numberOfLeadingZeros(number) : number) > members.size()) {
      throw SqlError.WARN_DATA_TRUNCATED.with(column.name(), 1);
    }
    if (set) {
      return SetValues.join(
          BitSet.valueOf(new long[] {number}).stream().mapToObj(members::get).toList());
    }
    return number == 0 ? "" : members.get((int) number - 1);
  }
}
