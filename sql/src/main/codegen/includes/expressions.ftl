// MySQL's expressions, from the lowest operator precedence to the highest.

JAVACODE SqlCall function(String name, SqlParserPos pos, SqlNode... arguments)
{
    return createCall(new SqlIdentifier(name, pos), pos, SqlFunctionCategory.USER_DEFINED_FUNCTION, null, arguments);
}

JAVACODE SqlLiteral text(String value)
{
    return SqlLiteral.createCharString(value, getPos());
}

JAVACODE SqlNode call(SqlOperator operator, SqlNode... operands)
{
    return operator.createCall(getPos(), operands);
}

SqlNode Expression(ExprContext exprContext) :
{
    SqlNode e;
    SqlNode right;
}
{
    e = XorExpression(exprContext)
    ( LOOKAHEAD(1) <OR> right = XorExpression(ExprContext.ACCEPT_SUB_QUERY) { e = call(SqlStdOperatorTable.OR, e, right); } )*
    { return e; }
}

SqlNode XorExpression(ExprContext exprContext) :
{
    SqlNode e;
    SqlNode right;
}
{
    e = AndExpression(exprContext)
    ( LOOKAHEAD(1) <XOR> right = AndExpression(ExprContext.ACCEPT_SUB_QUERY) { e = call(MySqlOperators.XOR, e, right); } )*
    { return e; }
}

SqlNode AndExpression(ExprContext exprContext) :
{
    SqlNode e;
    SqlNode right;
}
{
    e = NotExpression(exprContext)
    ( LOOKAHEAD(1) <AND> right = NotExpression(ExprContext.ACCEPT_SUB_QUERY) { e = call(SqlStdOperatorTable.AND, e, right); } )*
    { return e; }
}

SqlNode NotExpression(ExprContext exprContext) :
{
    SqlNode e;
    int negations = 0;
}
{
    ( <NOT> { negations++; } )*
    e = Predicate(exprContext)
    {
        for (; negations > 0; negations--) {
            e = call(SqlStdOperatorTable.NOT, e);
        }
        return e;
    }
}

/** Comparisons and IS, read from left to right. */
SqlNode Predicate(ExprContext exprContext) :
{
    SqlNode e;
}
{
    e = ComparisonOperand(exprContext)
    (
        LOOKAHEAD(1)
        e = Comparison(e)
    |
        LOOKAHEAD(1)
        <IS> e = IsPredicate(e)
    )*
    { return e; }
}

/** IN, BETWEEN, LIKE and REGEXP bind tighter than a comparison. */
SqlNode ComparisonOperand(ExprContext exprContext) :
{
    SqlNode e;
    SqlNode pattern;
    SqlOperator regexp;
}
{
    e = BitOrExpression(exprContext)
    (
        LOOKAHEAD(1)
        e = NegatablePredicate(e)
    |
        LOOKAHEAD(1) <MEMBER> <OF> <LPAREN> pattern = Expression(ExprContext.ACCEPT_SUB_QUERY) <RPAREN> {
            e = function("MEMBER OF", getPos(), e, pattern);
        }
    |
        LOOKAHEAD(1)
        <SOUNDS> <LIKE> pattern = BitOrExpression(ExprContext.ACCEPT_SUB_QUERY)
        { e = call(SqlStdOperatorTable.EQUALS, function("SOUNDEX", getPos(), e), function("SOUNDEX", getPos(), pattern)); }
    |
        LOOKAHEAD(1)
        ( <REGEXP> { regexp = MySqlOperators.REGEXP; } | <NOT_REGEXP> { regexp = MySqlOperators.NOT_REGEXP; } )
        pattern = BitOrExpression(ExprContext.ACCEPT_SUB_QUERY) { e = call(regexp, e, pattern); }
    )*
    { return e; }
}

SqlNode Comparison(SqlNode left) :
{
    final SqlBinaryOperator operator;
    final SqlNode right;
    boolean all = false;
}
{
    operator = ComparisonOperator()
    (
        ( <ANY> | <SOME> | <ALL> { all = true; } )
        <LPAREN> right = OrderedQueryOrExpr(ExprContext.ACCEPT_QUERY) <RPAREN>
        {
            final SqlKind kind = operator.getKind();
            require(kind != SqlKind.IS_NOT_DISTINCT_FROM);
            return call(all ? SqlStdOperatorTable.all(kind) : SqlStdOperatorTable.some(kind), left, right);
        }
    |
        right = ComparisonOperand(ExprContext.ACCEPT_SUB_QUERY) { return call(operator, left, right); }
    )
}

SqlBinaryOperator ComparisonOperator() :
{
}
{
    <EQ> { return SqlStdOperatorTable.EQUALS; }
|   <NULL_SAFE_EQ> { return SqlStdOperatorTable.IS_NOT_DISTINCT_FROM; }
|   <NE> { return SqlStdOperatorTable.NOT_EQUALS; }
|   <GT> { return SqlStdOperatorTable.GREATER_THAN; }
|   <LT> { return SqlStdOperatorTable.LESS_THAN; }
|   <LE> { return SqlStdOperatorTable.LESS_THAN_OR_EQUAL; }
|   <GE> { return SqlStdOperatorTable.GREATER_THAN_OR_EQUAL; }
}

SqlNode IsPredicate(SqlNode e) :
{
    boolean not = false;
}
{
    [ <NOT> { not = true; } ]
    (
        ( <NULL> | <UNKNOWN> ) { return call(not ? SqlStdOperatorTable.IS_NOT_NULL : SqlStdOperatorTable.IS_NULL, e); }
    |
        <TRUE> { return call(not ? SqlStdOperatorTable.IS_NOT_TRUE : SqlStdOperatorTable.IS_TRUE, e); }
    |
        <FALSE> { return call(not ? SqlStdOperatorTable.IS_NOT_FALSE : SqlStdOperatorTable.IS_FALSE, e); }
    )
}

SqlNode NegatablePredicate(SqlNode e) :
{
    boolean not = false;
    final SqlNodeList list;
    final SqlNode first;
    final SqlNode second;
}
{
    [ <NOT> { not = true; } ]
    (
        <IN> list = ParenthesizedQueryOrCommaList(ExprContext.ACCEPT_NONCURSOR)
        {
            final boolean query = list.size() == 1 && list.get(0).isA(SqlKind.QUERY);
            return call(not ? SqlStdOperatorTable.NOT_IN : SqlStdOperatorTable.IN, e, query ? list.get(0) : list);
        }
    |
        <BETWEEN> first = BitOrExpression(ExprContext.ACCEPT_SUB_QUERY)
        <AND> second = ComparisonOperand(ExprContext.ACCEPT_SUB_QUERY)
        { return call(not ? SqlStdOperatorTable.NOT_BETWEEN : SqlStdOperatorTable.BETWEEN, e, first, second); }
    |
        <LIKE> first = BitOrExpression(ExprContext.ACCEPT_SUB_QUERY)
        { final SqlOperator like = not ? SqlStdOperatorTable.NOT_LIKE : SqlStdOperatorTable.LIKE; }
        (
            <ESCAPE> second = UnaryExpression(ExprContext.ACCEPT_SUB_QUERY) { return call(like, e, first, second); }
        |
            { return call(like, e, first); }
        )
    )
}

SqlNode BitOrExpression(ExprContext exprContext) :
{
    SqlNode e;
    SqlNode right;
}
{
    e = BitAndExpression(exprContext)
    ( LOOKAHEAD(1) <BIT_OR_SIGN> right = BitAndExpression(ExprContext.ACCEPT_SUB_QUERY) { e = call(MySqlOperators.BIT_OR, e, right); } )*
    { return e; }
}

SqlNode BitAndExpression(ExprContext exprContext) :
{
    SqlNode e;
    SqlNode right;
}
{
    e = ShiftExpression(exprContext)
    ( LOOKAHEAD(1) <AMPERSAND> right = ShiftExpression(ExprContext.ACCEPT_SUB_QUERY) { e = call(MySqlOperators.BIT_AND, e, right); } )*
    { return e; }
}

SqlNode ShiftExpression(ExprContext exprContext) :
{
    SqlNode e;
    SqlNode right;
    SqlOperator operator;
}
{
    e = AdditiveExpression(exprContext)
    (
        LOOKAHEAD(1)
        ( <LEFTSHIFT> { operator = MySqlOperators.LEFT_SHIFT; } | <RIGHTSHIFT> { operator = MySqlOperators.RIGHT_SHIFT; } )
        right = AdditiveExpression(ExprContext.ACCEPT_SUB_QUERY) { e = call(operator, e, right); }
    )*
    { return e; }
}

SqlNode AdditiveExpression(ExprContext exprContext) :
{
    SqlNode e;
    SqlNode right;
    SqlOperator operator;
}
{
    e = MultiplicativeExpression(exprContext)
    (
        LOOKAHEAD(1)
        ( <PLUS> { operator = SqlStdOperatorTable.PLUS; } | <MINUS> { operator = SqlStdOperatorTable.MINUS; } )
        right = MultiplicativeExpression(ExprContext.ACCEPT_SUB_QUERY) { e = call(operator, e, right); }
    )*
    { return e; }
}

SqlNode MultiplicativeExpression(ExprContext exprContext) :
{
    SqlNode e;
    SqlNode right;
    SqlOperator operator;
}
{
    e = BitXorExpression(exprContext)
    (
        LOOKAHEAD(1)
        (
            <STAR> { operator = SqlStdOperatorTable.MULTIPLY; }
        |   <SLASH> { operator = SqlStdOperatorTable.DIVIDE; }
        |   <DIV> { operator = MySqlOperators.DIV; }
        |   <MOD> { operator = SqlStdOperatorTable.PERCENT_REMAINDER; }
        )
        right = BitXorExpression(ExprContext.ACCEPT_SUB_QUERY) { e = call(operator, e, right); }
    )*
    { return e; }
}

SqlNode BitXorExpression(ExprContext exprContext) :
{
    SqlNode e;
    SqlNode right;
}
{
    e = UnaryExpression(exprContext)
    ( LOOKAHEAD(1) <CARET> right = UnaryExpression(ExprContext.ACCEPT_SUB_QUERY) { e = call(MySqlOperators.BIT_XOR, e, right); } )*
    { return e; }
}

SqlNode UnaryExpression(ExprContext exprContext) :
{
    SqlNode e;
}
{
    LOOKAHEAD(1)
    <MINUS> e = UnaryExpression(ExprContext.ACCEPT_SUB_QUERY)
    {
        return e instanceof SqlNumericLiteral
            ? SqlLiteral.createNegative((SqlNumericLiteral) e, getPos())
            : call(SqlStdOperatorTable.UNARY_MINUS, e);
    }
|
    LOOKAHEAD(1)
    <PLUS> e = UnaryExpression(ExprContext.ACCEPT_SUB_QUERY) { return e; }
|
    LOOKAHEAD(1)
    e = OdbcTemporalLiteral() { return e; }
|
    <BIT_NOT> e = UnaryExpression(ExprContext.ACCEPT_SUB_QUERY) { return call(MySqlOperators.BIT_NOT, e); }
|
    <BANG> e = UnaryExpression(ExprContext.ACCEPT_SUB_QUERY) { return call(SqlStdOperatorTable.NOT, e); }
|
    <BINARY> e = UnaryExpression(ExprContext.ACCEPT_SUB_QUERY) { return call(MySqlOperators.BINARY, e); }
|
    <EXISTS> <LPAREN> e = OrderedQueryOrExpr(ExprContext.ACCEPT_QUERY) <RPAREN> { return call(SqlStdOperatorTable.EXISTS, e); }
|
    e = PostfixExpression(exprContext) { return e; }
}

SqlNode PostfixExpression(ExprContext exprContext) :
{
    SqlNode e;
    SqlNode right;
}
{
    ( LOOKAHEAD({ getToken(1).kind == CASE && getToken(2).kind != WHEN }) e = SimpleCase() | e = Expression3(exprContext) )
    { e = XPathVariables.attach(variables().resolve(e), variables()); } { e = OverOpt(e); }
    (
        LOOKAHEAD(1)
        <COLLATE> ( <MYSQL_STRING> | <IDENTIFIER> | <BINARY> )
        { e = call(MySqlOperators.COLLATE, e, text(token.image)); }
    |
        LOOKAHEAD(1)
        <JSON_ARROW> right = StringLiteral() { e = call(MySqlOperators.JSON_ARROW, e, right); }
    |
        LOOKAHEAD(1)
        <JSON_UNQUOTE_ARROW> right = StringLiteral() { e = call(MySqlOperators.JSON_UNQUOTE_ARROW, e, right); }
    |
        LOOKAHEAD(1)
        <CONCAT> right = PostfixExpression(ExprContext.ACCEPT_SUB_QUERY) { e = call(MySqlOperators.PIPES_CONCAT, e, right); }
    )*
    { return e; }
}

SqlNode StringLiteral() :
{
}
{
    <MYSQL_STRING> { return introduced(text(token.image)); }
|
    <MYSQL_BYTES> { return introduced(SqlLiteral.createBinaryString((byte[]) lexed(0).value(), getPos())); }
}

/** Gives the literal that was just read the character set of its introducer, if it has one. */
JAVACODE SqlNode introduced(SqlLiteral literal)
{
    return lexed(0).introducer() == null ? literal : labeled(literal, lexed(0).introducer().sqlName());
}

/** A cast to a character set whose result is as coercible as a literal. */
JAVACODE SqlNode labeled(SqlNode value, String charset)
{
    final ColumnType type = WrittenType.CHARACTERS.cast(charset).withCoercibility(Coercibility.COERCIBLE);
    return call(SqlStdOperatorTable.CAST, value, CastType.spec(type, getPos()));
}

/** DATE '2026-01-01' and so on. */
SqlNode TemporalLiteral() :
{
    final String kind;
    final SqlParserPos pos;
    final SqlNode value;
}
{
    <MYSQL_TEMPORAL> { kind = token.image; pos = getPos(); }
    value = StringLiteral()
    {
        final ColumnType type = TemporalKeywords.literal(kind, token.image, allowsInvalidDates());
        return SqlStdOperatorTable.CAST.createCall(pos, value, CastType.spec(type, pos));
    }
}

/** The ODBC escapes d, t and ts. Around anything but a string, they have no effect. */
SqlNode OdbcTemporalLiteral() :
{
    final String kind;
    final SqlNode value;
    final ColumnType type;
}
{
    <LBRACE>
    {
        require(lexed(1).is("D") || lexed(1).is("T") || lexed(1).is("TS"));
        kind = lexed(1).is("D") ? "DATE" : lexed(1).is("T") ? "TIME" : "TIMESTAMP";
    }
    <IDENTIFIER>
    (
        LOOKAHEAD({ lexed(1).kind() != TokenKind.STRING })
        value = Expression(ExprContext.ACCEPT_SUB_QUERY) <RBRACE> { return value; }
    |
        value = StringLiteral() { type = TemporalKeywords.literal(kind, token.image, allowsInvalidDates()); } <RBRACE>
        { return SqlStdOperatorTable.CAST.createCall(getPos(), value, CastType.spec(type, getPos())); }
    )
}

/** INTERVAL value unit, an operand of date arithmetic. */
SqlNode IntervalLiteralOrExpression() :
{
    final SqlNode value;
    final SqlLiteral unit;
    final Span s;
}
{
    <INTERVAL> { s = span(); }
    value = Expression(ExprContext.ACCEPT_SUB_QUERY)
    unit = IntervalUnit()
    { return MySqlOperators.INTERVAL.createCall(s.end(this), value, unit); }
}

SqlLiteral IntervalUnit() :
{
}
{
    ( <IDENTIFIER> | <RESERVED> )
    {
        final String unit = TemporalKeywords.unit(token.image);
        if (unit == null) {
            throw new ParseException("not a unit of time: " + token.image);
        }
        return text(unit);
    }
}

/** Functions whose arguments are not just a list. */
SqlNode BuiltinFunctionCall() :
{
    final Span s;
    final SqlNode e;
    final SqlNode e2;
    SqlDataTypeSpec type;
    final SqlIdentifier id;
    final SqlLiteral unit;
    final List<SqlNode> args = new ArrayList<SqlNode>();
    SqlNode value;
    SqlNode side = null;
    SqlNode what = null;
}
{
    <CAST> { s = span(); } <LPAREN> value = Expression(ExprContext.ACCEPT_SUB_QUERY)
    { e = skipWords("AT", "TIME", "ZONE") ? AtTimeZone(value) : value; }
    <AS> type = MySqlCastType()
    [ LOOKAHEAD({ lexed(1).is("ARRAY") }) <IDENTIFIER> { type = CastType.arrayOf(type); } ] <RPAREN>
    { return SqlStdOperatorTable.CAST.createCall(s.end(this), e, type); }
|
    <CONVERT> { s = span(); } <LPAREN> e = Expression(ExprContext.ACCEPT_SUB_QUERY)
    (
        <USING> type = CharacterSetType()
    |
        <COMMA> type = MySqlCastType()
    )
    <RPAREN>
    { return SqlStdOperatorTable.CAST.createCall(s.end(this), e, type); }
|
    <CHAR_FUNCTION> { s = span(); } <LPAREN> AddExpressions(args, ExprContext.ACCEPT_SUB_QUERY)
    { value = function("CHAR", s.end(this), args.toArray(new SqlNode[0])); }
    [ <USING> Word() { value = labeled(value, token.image); } ]
    <RPAREN>
    { return value; }
|
    <EXTRACT> { s = span(); } <LPAREN> unit = IntervalUnit() <FROM> e = Expression(ExprContext.ACCEPT_SUB_QUERY) <RPAREN>
    { return function("EXTRACT", s.end(this), unit, e); }
|
    ( <TIMESTAMPDIFF> | <TIMESTAMPADD> ) { s = span(); args.add(text(token.image.toUpperCase(Locale.ROOT))); }
    <LPAREN> unit = IntervalUnit() <COMMA> e = Expression(ExprContext.ACCEPT_SUB_QUERY)
    <COMMA> e2 = Expression(ExprContext.ACCEPT_SUB_QUERY) <RPAREN>
    { return function(((SqlLiteral) args.get(0)).toValue(), s.end(this), unit, e, e2); }
|
    <TRIM> { s = span(); } <LPAREN>
    (
        ( <BOTH> | <LEADING> | <TRAILING> ) { side = text(token.image.toUpperCase(Locale.ROOT)); }
        (
            <FROM> value = Expression(ExprContext.ACCEPT_SUB_QUERY)
        |
            value = Expression(ExprContext.ACCEPT_SUB_QUERY)
            [ <FROM> { what = value; } value = Expression(ExprContext.ACCEPT_SUB_QUERY) ]
        )
    |
        value = Expression(ExprContext.ACCEPT_SUB_QUERY)
        [ <FROM> { what = value; } value = Expression(ExprContext.ACCEPT_SUB_QUERY) ]
    )
    <RPAREN>
    { return function("TRIM", s.end(this), side == null ? text("BOTH") : side, what == null ? text(" ") : what, value); }
|
    <SUBSTRING_FUNCTION> { s = span(); } <LPAREN> AddExpression(args, ExprContext.ACCEPT_SUB_QUERY)
    (
        <FROM> AddExpression(args, ExprContext.ACCEPT_SUB_QUERY) [ <FOR> AddExpression(args, ExprContext.ACCEPT_SUB_QUERY) ]
    |
        ( <COMMA> AddExpression(args, ExprContext.ACCEPT_SUB_QUERY) )*
    )
    <RPAREN>
    { return function("SUBSTRING", s.end(this), args.toArray(new SqlNode[0])); }
|
    <POSITION> { s = span(); } <LPAREN> value = BitOrExpression(ExprContext.ACCEPT_SUB_QUERY) <IN>
    e = Expression(ExprContext.ACCEPT_SUB_QUERY) <RPAREN>
    { return function("LOCATE", s.end(this), value, e); }
|
    <VALUES_FUNCTION> { s = span(); } <LPAREN> id = CompoundIdentifier() <RPAREN>
    { return MySqlOperators.INSERTED_VALUE.createCall(s.end(this), id); }
|
    <DEFAULT_FUNCTION> { s = span(); } <LPAREN> id = CompoundIdentifier() <RPAREN>
    { return MySqlOperators.DEFAULT_OF.createCall(s.end(this), id); }
|
    value = MatchAgainst() { return value; }
|
    <NILADIC_FUNCTION> { return function(token.image, getPos()); }
|
    <USER_VARIABLE> { s = span(); value = text(token.image); }
    (
        LOOKAHEAD(1)
        <ASSIGN_SIGN> e = Expression(ExprContext.ACCEPT_SUB_QUERY)
        { return MySqlOperators.ASSIGN_VARIABLE.createCall(s.end(this), value, e); }
    |
        { return MySqlOperators.USER_VARIABLE.createCall(s.end(this), value); }
    )
|
    <SYSTEM_VARIABLE> { return MySqlOperators.SYSTEM_VARIABLE.createCall(getPos(), text(token.image)); }
|
    value = GroupConcat() { return value; }
|
    value = JsonValueCall() { return value; }
}

SqlNode MatchAgainst() :
{
    final Span s;
    final SqlNode text;
    final List<SqlNode> operands = new ArrayList<SqlNode>();
    String mode = MatchFunction.NATURAL;
}
{
    <MATCH> { s = span(); } ( <LPAREN> MatchColumns(operands) <RPAREN> | MatchColumns(operands) )
    { require(acceptWords("AGAINST")); }
    <LPAREN> text = BitOrExpression(ExprContext.ACCEPT_SUB_QUERY)
    {
        operands.add(0, text);
        if (!acceptWords("IN", "NATURAL", "LANGUAGE", "MODE") && acceptWords("IN", "BOOLEAN", "MODE")) {
            mode = MatchFunction.BOOLEAN;
        } else if (acceptWords("WITH", "QUERY", "EXPANSION")) {
            mode = MatchFunction.EXPANDED;
        }
    }
    <RPAREN>
    { return function(mode, s.end(this), operands.toArray(new SqlNode[0])); }
}

void MatchColumns(List<SqlNode> columns) :
{
    SqlNode column;
}
{
    column = CompoundIdentifier() { columns.add(column); }
    ( <COMMA> column = CompoundIdentifier() { columns.add(column); } )*
}

/** The rest of AT TIME ZONE in a CAST, which MySQL allows only from UTC to DATETIME. */
JAVACODE SqlNode AtTimeZone(SqlNode timestamp) {
    final boolean interval = skipWords("INTERVAL");
    final SqlNode zone = StringLiteral();
    if (!(zone instanceof SqlLiteral) || !lexed(2).is("DATETIME")) {
        throw generateParseException();
    }
    final String name = ((SqlLiteral) zone).toValue();
    if (!name.matches("\\+0?0:00") && (interval || !name.equalsIgnoreCase("UTC"))) {
        throw SqlError.UNKNOWN_TIME_ZONE.with(name);
    }
    return function("AT TIME ZONE", getPos(), timestamp);
}

/** Consumes the words if all of them come next, whether or not they are keywords. */
JAVACODE boolean acceptWords(String... words)
{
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

SqlNode GroupConcat() :
{
    final Span s;
    final List<SqlNode> args = new ArrayList<SqlNode>();
    SqlLiteral quantifier = null;
    SqlNodeList orderBy;
}
{
    <GROUP_CONCAT> { s = span(); } <LPAREN>
    [ <DISTINCT> { quantifier = SqlSelectKeyword.DISTINCT.symbol(getPos()); } ]
    AddExpressions(args, ExprContext.ACCEPT_SUB_QUERY)
    [ orderBy = OrderBy(true) { args.add(orderBy); } ]
    [ <SEPARATOR> <MYSQL_STRING> { args.add(SqlInternalOperators.SEPARATOR.createCall(getPos(), text(token.image))); } ]
    <RPAREN>
    { return SqlLibraryOperators.GROUP_CONCAT.createCall(quantifier, s.end(this), args); }
}

/** CASE with an operand. Calcite's production would turn each WHEN into an ordinary comparison. */
SqlNode SimpleCase() :
{
    final Span s;
    final SqlNode operand;
    final List<SqlNode> whens = new ArrayList<SqlNode>();
    final List<SqlNode> thens = new ArrayList<SqlNode>();
    SqlNode e;
    SqlNode otherwise = null;
}
{
    <CASE> { s = span(); } operand = Expression(ExprContext.ACCEPT_SUB_QUERY)
    (
        <WHEN> e = Expression(ExprContext.ACCEPT_SUB_QUERY) { whens.add(call(MySqlOperators.CASE_MATCH, SqlNode.clone(operand), e)); }
        <THEN> e = Expression(ExprContext.ACCEPT_SUB_QUERY) { thens.add(e); }
    )+
    [ <ELSE> otherwise = Expression(ExprContext.ACCEPT_SUB_QUERY) ]
    <END>
    {
        final SqlParserPos pos = s.end(this);
        return SqlCase.createSwitched(pos, null, new SqlNodeList(whens, pos), new SqlNodeList(thens, pos), otherwise);
    }
}
