package io.polarj.sql.validate;

import io.polarj.sql.account.Privileges;
import java.util.List;
import org.apache.calcite.rex.RexNode;

/**
 * The conditions under which a statement writes to a base table through views.
 *
 * @param view the name of the outermost view
 * @param privileges those of the innermost view
 * @param checks the conditions of CHECK OPTION, over the row that the statement's assignments see
 */
public record ViewAccess(String view, Privileges privileges, List<RexNode> checks) {}
