package io.polarj.sql.bind.validate;

import io.polarj.sql.metadata.account.Privileges;
import io.polarj.sql.metadata.view.ViewDefinition;
import java.util.List;
import org.apache.calcite.rex.RexNode;

/**
 * The conditions under which a statement writes to a base table through views.
 *
 * @param view the outermost view
 * @param privileges those of the innermost view
 * @param checks the conditions of CHECK OPTION, over the row that the statement's assignments see
 */
public record ViewAccess(ViewDefinition view, Privileges privileges, List<RexNode> checks) {}
