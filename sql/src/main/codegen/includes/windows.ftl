// Window functions. Most of their words are not reserved, so they are matched by text.

/** Reads the words if all of them follow. */
JAVACODE boolean skipWords(String... words) {
    for (int i = 0; i < words.length; i++) {
        if (!lexed(i + 1).is(words[i])) {
            return false;
        }
    }
    for (int i = 0; i < words.length; i++) {
        getNextToken();
    }
    return true;
}

/** Reads OVER and its modifiers if they follow a function call. */
JAVACODE SqlNode OverOpt(SqlNode e) {
    if (!(e instanceof SqlCall) || !(((SqlCall) e).getOperator() instanceof SqlFunction)) {
        return e;
    }
    final SqlCall call = (SqlCall) e;
    final String function = call.getOperator().getName().toUpperCase(Locale.ROOT);
    if (function.equals("NTH_VALUE") && !skipWords("FROM", "FIRST") && skipWords("FROM", "LAST")) {
        unsupported("FROM LAST");
    }
    if (skipWords("IGNORE", "NULLS")) {
        unsupported("IGNORE NULLS");
    }
    if (!skipWords("OVER") && !skipWords("RESPECT", "NULLS", "OVER")) {
        return e;
    }
    final SqlLiteral quantifier = call.getFunctionQuantifier();
    if (quantifier != null && quantifier.getValue() == SqlSelectKeyword.DISTINCT
        && !function.equals("MIN") && !function.equals("MAX")) {
        unsupported("<window function>(DISTINCT ..)");
    }
    final WindowCall window = getToken(1).kind == LPAREN ? WindowBody(null) : WindowCall.reference(Name());
    return window.calling(function, call.getOperandList()).toNode();
}

/** The definitions after WINDOW. */
SqlNodeList WindowDefinitions() :
{
    final SqlNodeList windows = new SqlNodeList(SqlParserPos.ZERO);
    String name;
}
{
    name = Name() <AS> { windows.add(WindowBody(name).toNode()); }
    ( LOOKAHEAD(1) <COMMA> name = Name() <AS> { windows.add(WindowBody(name).toNode()); } )*
    { return windows; }
}

WindowCall WindowBody(String name) :
{
    final String base;
    final List<SqlNode> partition = new ArrayList<SqlNode>();
    final List<SqlNode> order = new ArrayList<SqlNode>();
    final List<SqlNode> offsets = new ArrayList<SqlNode>();
    final WindowFrame frame;
}
{
    <LPAREN> {
        base = lexed(1).isName() ? Name() : null;
        if (skipWords("PARTITION", "BY")) {
            OrderItemList(partition);
        }
        if (skipWords("ORDER", "BY")) {
            OrderItemList(order);
        }
        frame = FrameOpt(offsets);
    }
    <RPAREN> { return new WindowCall(null, List.of(), name, base, partition, order, frame, offsets); }
}

JAVACODE WindowFrame FrameOpt(List<SqlNode> offsets) {
    if (skipWords("GROUPS")) {
        unsupported("GROUPS");
    }
    final boolean rows = skipWords("ROWS");
    if (!rows && !skipWords("RANGE")) {
        return null;
    }
    final boolean between = skipWords("BETWEEN");
    final WindowFrame.Bound start = FrameBound(offsets);
    require(between ? skipWords("AND") : !lexed(0).is("FOLLOWING"));
    final WindowFrame.Bound end = between ? FrameBound(offsets) : WindowFrame.Bound.CURRENT_ROW;
    if (skipWords("EXCLUDE")) {
        unsupported("EXCLUDE");
    }
    return new WindowFrame(rows, start, end);
}

JAVACODE WindowFrame.Bound FrameBound(List<SqlNode> offsets) {
    if (skipWords("CURRENT", "ROW")) {
        return WindowFrame.Bound.CURRENT_ROW;
    }
    final boolean unbounded = skipWords("UNBOUNDED");
    if (!unbounded) {
        offsets.add(getToken(1).kind == INTERVAL ? IntervalLiteralOrExpression() : UnsignedNumericLiteralOrParam());
    }
    require(skipWords("PRECEDING") || skipWords("FOLLOWING"));
    return WindowFrame.Bound.valueOf((unbounded ? "UNBOUNDED_" : "") + lexed(0).upper());
}
