// JSON_TABLE and JSON_VALUE.

/** JSON_TABLE becomes a lateral derived table that selects the document. */
SqlNode JsonTableReference() :
{
    final SqlNode document;
    final JsonTable table;
}
{
    <JSON_TABLE_FUNCTION> <LPAREN> document = Expression(ExprContext.ACCEPT_SUB_QUERY)
    <COMMA> table = JsonColumns() <RPAREN> [ <AS> ] {
        if (!lexed(1).isName()) {
            throw SqlError.TABLE_FUNCTION_MUST_HAVE_ALIAS.with();
        }
        final SqlNode item = call(SqlStdOperatorTable.AS, document, new SqlIdentifier("document", getPos()));
        final SqlNode query = new SqlSelect(getPos(), null, SqlNodeList.of(item), null, null, null, null, null,
            null, null, null, null, null);
        return call(SqlStdOperatorTable.AS, query, new LateralAlias(Name(), table));
    }
}

JsonTable JsonColumns() :
{
    final JsonPath path;
    final List<JsonColumn> columns = new ArrayList<JsonColumn>();
}
{
    path = JsonPathLiteral() { require(skipWords("COLUMNS")); }
    <LPAREN> { columns.add(JsonTableColumn()); } ( <COMMA> { columns.add(JsonTableColumn()); } )* <RPAREN>
    { return new JsonTable(path, columns); }
}

JsonPath JsonPathLiteral() :
{
}
{
    <MYSQL_STRING> { return JsonPath.parse(token.image); }
}

JAVACODE JsonColumn JsonTableColumn() {
    if (skipWords("NESTED", "PATH") || (getToken(2).kind == MYSQL_STRING && skipWords("NESTED"))) {
        return JsonColumns();
    }
    final String name = Name();
    if (skipWords("FOR", "ORDINALITY")) {
        return new JsonColumn.Ordinality(ColumnDef.of(name, MySqlTypes.BIGINT, true));
    }
    final ColumnBuilder builder = new ColumnBuilder(name, MySqlDataType());
    if (!skipWords("SIGNED") && skipWords("UNSIGNED")) {
        builder.unsigned();
    }
    final String charset = CharacterSetOfType();
    if (charset != null) {
        builder.charset(charset);
    }
    if (skipWords("COLLATE")) {
        builder.collation(Word());
    }
    final ColumnDef column = builder.put(null, null).column();
    if (skipWords("EXISTS", "PATH")) {
        return new JsonColumn.Exists(column, JsonPathLiteral());
    }
    require(skipWords("PATH"));
    final JsonPath path = JsonPathLiteral();
    final SqlNode[] fallbacks = JsonFallbacks();
    return new JsonColumn.Value(column, path, fallback(fallbacks[0], fallbacks[1]), fallback(fallbacks[2], fallbacks[3]));
}

JAVACODE JsonColumn.Fallback fallback(SqlNode error, SqlNode value) {
    require(value instanceof SqlCharStringLiteral || SqlUtil.isNullLiteral(value, false));
    return new JsonColumn.Fallback(((SqlLiteral) error).booleanValue(), ((SqlLiteral) value).toValue());
}

/** For ON EMPTY and then ON ERROR: whether it is an error, and the default value. */
JAVACODE SqlNode[] JsonFallbacks() {
    final SqlNode no = SqlLiteral.createBoolean(false, getPos());
    final SqlNode none = SqlLiteral.createNull(getPos());
    final SqlNode[] fallbacks = {no, none, no, none};
    while (skipWords("NULL") || skipWords("ERROR") || skipWords("DEFAULT")) {
        final SqlNode error = SqlLiteral.createBoolean(lexed(0).is("ERROR"), getPos());
        final SqlNode value = lexed(0).is("DEFAULT") ? UnaryExpression(ExprContext.ACCEPT_NON_QUERY) : none;
        final int index = skipWords("ON", "EMPTY") ? 0 : 2;
        require(fallbacks[index] == no && (index == 0 || skipWords("ON", "ERROR")));
        fallbacks[index] = error;
        fallbacks[index + 1] = value;
    }
    return fallbacks;
}

SqlNode JsonValueCall() :
{
    final SqlNode document;
    final SqlNode path;
    final SqlNode call;
}
{
    <JSON_VALUE_FUNCTION> <LPAREN> document = Expression(ExprContext.ACCEPT_SUB_QUERY)
    <COMMA> path = Expression(ExprContext.ACCEPT_SUB_QUERY) {
        if (getToken(1).kind == RPAREN) {
            call = function("JSON_VALUE", getPos(), document, path);
        } else {
            final SqlDataTypeSpec type = skipWords("RETURNING")
                ? MySqlCastType()
                : CastType.spec(MySqlTypes.string(512, Collations.byName("utf8mb4_bin")), getPos());
            final SqlNode[] fallbacks = JsonFallbacks();
            call = function("JSON_VALUE RETURNING", getPos(), document, path,
                call(SqlStdOperatorTable.CAST, SqlLiteral.createNull(getPos()), type),
                fallbacks[0], fallbacks[1], fallbacks[2], fallbacks[3]);
        }
    }
    <RPAREN> { return call; }
}
