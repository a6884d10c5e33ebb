// CREATE, ALTER, DROP, RENAME and TRUNCATE. They parse to records, not trees, and skip validation and binding.

Statement Definition() :
{
    final Statement definition;
    final TableName table;
}
{
    definition = CreateStatement() { return definition; }
|
    <ALTER> ( definition = AlterTable() | definition = AlterDatabase() ) { return definition; }
|
    definition = DropStatement() { return definition; }
|
    definition = RenameTable() { return definition; }
|
    <TRUNCATE> [ <TABLE> ] table = TableName() { return new Statement.Truncate(table); }
}

TableName TableName() :
{
    final String first;
}
{
    first = Name()
    ( <DOT> <IDENTIFIER> { return new TableName(first, token.image); } | { return new TableName(null, first); } )
}

boolean IfExists() :
{
}
{
    <IF> <EXISTS> { return true; } | { return false; }
}

boolean IfNotExists() :
{
}
{
    <IF> <NOT> <EXISTS> { return true; } | { return false; }
}

Statement CreateStatement() :
{
    final boolean ifNotExists;
    boolean temporary = false;
    boolean unique = false;
    IndexKind kind = IndexKind.BTREE;
    final String name;
    final Statement created;
    final Map<String, String> options = new LinkedHashMap<String, String>();
}
{
    <CREATE>
    (
        ( <DATABASE> | <SCHEMA> ) ifNotExists = IfNotExists() name = Name() ( TableOption(options, true) )*
        { return new Statement.CreateDatabase(name, ifNotExists, options); }
    |
        [ <TEMPORARY> { temporary = true; } ] <TABLE> created = CreateTable(temporary) { return created; }
    |
        [ <UNIQUE> { unique = true; } | kind = SearchIndexKind() ] <INDEX> created = CreateIndex(unique, kind) { return created; }
    )
}

Statement CreateTable(boolean temporary) :
{
    final boolean ifNotExists;
    final TableName table;
    final TableName like;
    final List<AlterAction> elements = new ArrayList<AlterAction>();
    final Map<String, String> options = new LinkedHashMap<String, String>();
    Statement.Rows rows = null;
}
{
    ifNotExists = IfNotExists() table = TableName()
    (
        <LIKE> like = TableName() { return new Statement.CreateTableLike(table, like, ifNotExists, temporary); }
    |
        LOOKAHEAD(2)
        <LPAREN> <LIKE> like = TableName() <RPAREN> { return new Statement.CreateTableLike(table, like, ifNotExists, temporary); }
    |
        [ LOOKAHEAD({ getToken(1).kind == LPAREN && getToken(2).kind != SELECT && getToken(2).kind != WITH && getToken(2).kind != LPAREN }) TableElements(elements) ]
        ( LOOKAHEAD(1) [ <COMMA> ] TableOption(options, false) )*
        [ LOOKAHEAD({ getToken(1).kind != EOF }) rows = RowsOfQuery() ]
        { return Statement.CreateTable.of(table, ifNotExists, temporary, elements, options, rows); }
    )
}

/** The rest of CREATE TABLE ... SELECT. */
Statement.Rows RowsOfQuery() :
{
    Statement.InsertMode mode = Statement.InsertMode.INSERT;
    final SqlNode query;
}
{
    [ <IGNORE> { mode = Statement.InsertMode.IGNORE; } | <REPLACE> { mode = Statement.InsertMode.REPLACE; } ]
    [ <AS> ]
    query = QueryStatement()
    { return new Statement.Rows(query, mode); }
}

/** ENGINE=InnoDB, DEFAULT CHARSET=utf8mb4 and so on. */
void TableOption(Map<String, String> options, boolean ofDatabase) :
{
    final Token first = getToken(1);
    final String name;
    final String value;
}
{
    [ <DEFAULT_> ]
    (
        CharacterSetWords() [ <EQ> ] value = Word() { Collations.ofCharset(value); name = "CHARSET"; }
    |
        <COLLATE> [ <EQ> ] value = Word() { Collations.byName(value); name = "COLLATE"; }
    |
        ( <TABLE_OPTION> | <AUTO_INCREMENT> | <COMMENT> | <KEY_BLOCK_SIZE> ) { name = token.image.toUpperCase(Locale.ROOT); }
        [ <EQ> ] ( <UNSIGNED_INTEGER_LITERAL> { value = token.image; } | value = Word() )
    )
    {
        if (!name.equals("PASSWORD")) {
            options.put(name, name.equals("ENGINE") && value.equalsIgnoreCase("InnoDB") ? "InnoDB" : value);
        }
        option(ofDatabase ? SqlOption.valueOf(name).ofDatabase() : SqlOption.valueOf(name), first);
    }
}

AlterMethod MethodClause(AlterMethod method) :
{
    final Token first = getToken(1);
    final String name;
}
{
    <ALGORITHM> [ <EQ> ] name = Word() { clause(Outline.Kind.METHOD, first); return method.withAlgorithm(name); }
|
    <LOCK> [ <EQ> ] name = Word() { clause(Outline.Kind.METHOD, first); return method.withLock(name); }
}

AlterMethod MethodClauses() :
{
    AlterMethod method = AlterMethod.DEFAULT;
}
{
    ( method = MethodClause(method) )* { return method; }
}

void TableElements(List<AlterAction> elements) :
{
}
{
    <LPAREN> TableElement(elements) ( <COMMA> TableElement(elements) )* <RPAREN>
}

void TableElement(List<AlterAction> elements) :
{
    final ColumnBuilder column;
}
{
    TableKey(elements)
|
    column = Column(elements) { elements.add(column.put(null, null)); }
}

/** An index or a constraint of a table. */
void TableKey(List<AlterAction> elements) :
{
    final Token first = getToken(1);
    String name = null;
    String index = null;
    final List<Statement.IndexPart> columns;
    final ForeignKeyBuilder references;
    final IndexKind kind;
}
{
    ( <INDEX> | <KEY> ) Index(elements, null, false, false, IndexKind.BTREE)
|
    kind = SearchIndexKind() [ <INDEX> | <KEY> ] Index(elements, null, false, false, kind)
|
    [ name = ConstraintName() ]
    (
        <PRIMARY> <KEY> Index(elements, null, true, true, IndexKind.BTREE)
    |
        <UNIQUE> [ <INDEX> | <KEY> ] Index(elements, name, false, true, IndexKind.BTREE)
    |
        <FOREIGN> <KEY> [ LOOKAHEAD({ lexed(1).isName() }) index = Name() ] columns = KeyParts(true) references = References()
        { elements.addAll(references.actions(name, index, columns)); }
    |
        Check(elements, name) { clause(Outline.Kind.CHECK, first); }
    )
}

/** CONSTRAINT with or without a name. */
String ConstraintName() :
{
    String name = null;
}
{
    <CONSTRAINT> [ LOOKAHEAD({ lexed(1).isName() }) name = Name() ] { return name; }
}

/** {@code constraint}: the name to use if the index is unnamed. */
void Index(List<AlterAction> elements, String constraint, boolean primary, boolean unique, IndexKind kind) :
{
    String name = constraint;
    IndexOptions options = IndexOptions.DEFAULT.withKind(kind);
    final List<Statement.IndexPart> parts;
}
{
    [ LOOKAHEAD({ lexed(1).isName() }) name = Name() ] [ options = IndexType(options) ] parts = KeyParts(!kind.isSearch()) options = MoreIndexOptions(options)
    { elements.add(new AlterAction.AddIndex(new Statement.IndexSpec(primary ? "PRIMARY" : name, primary, unique, parts, options))); }
}

IndexKind SearchIndexKind() :
{
}
{
    <FULLTEXT> { return IndexKind.FULLTEXT; } | <SPATIAL> { return IndexKind.SPATIAL; }
|
    <VECTOR> { clause(Outline.Kind.VECTOR_KEY, token); return IndexKind.VECTOR; }
}

/** As in InnoDB, USING HASH also creates a B+tree. */
IndexOptions IndexType(IndexOptions options) :
{
    final Token first = getToken(1);
}
{
    ( <USING> | <TYPE> ) { require(options.kind() == IndexKind.BTREE); }
    ( <BTREE> { return options.withUsingBtree(); } | <HASH> { option(SqlOption.USING_HASH, first); return options; } )
}

boolean Visibility() :
{
}
{
    <VISIBLE> { return true; } | <INVISIBLE> { return false; }
}

IndexOptions MoreIndexOptions(IndexOptions options) :
{
    Token first;
    boolean visible;
    String parser;
}
{
    (
        options = IndexType(options)
    |
        first = <COMMENT> <MYSQL_STRING> { clause(Outline.Kind.COMMENT, first); options = options.withComment(token.image); }
    |
        first = <KEY_BLOCK_SIZE> [ <EQ> ] Size() { option(SqlOption.KEY_BLOCK_SIZE, first); }
    |
        <WITH> { require(options.kind() == IndexKind.FULLTEXT && lexed(1).is("PARSER")); getNextToken(); }
        parser = Name() { options = Statement.IndexSpec.withParser(options, parser); }
    |
        visible = Visibility() { options = options.withVisible(visible); }
    |
        options = VectorOption(options)
    )*
    { return options; }
}

/** DISTANCE or M. MariaDB's SHOW CREATE TABLE quotes their names. */
IndexOptions VectorOption(IndexOptions options) :
{
    final Token first = getToken(1);
    final String metric;
}
{
    { require(options.kind() == IndexKind.VECTOR && first.image.matches("(?i)DISTANCE|M")); }
    ( <IDENTIFIER> | <M> ) [ <EQ> ]
    {
        if (first.image.equalsIgnoreCase("M")) {
            require(lexed(1).kind() == TokenKind.INTEGER || lexed(1).kind() == TokenKind.STRING);
            getNextToken();
            option(SqlOption.VECTOR_NEIGHBORS, first);
            return options;
        }
        metric = Word();
        clause(Outline.Kind.VECTOR_METRIC, first);
        return Statement.IndexSpec.withMetric(options, metric);
    }
}

List<Statement.IndexPart> KeyParts(boolean ordered) :
{
    final Token first = getToken(1);
    final List<Statement.IndexPart> parts = new ArrayList<Statement.IndexPart>();
}
{
    <LPAREN> IndexPart(parts) ( <COMMA> IndexPart(parts) )* <RPAREN>
    {
        if (!ordered) {
            clause(Outline.Kind.UNORDERED_KEY, first);
        }
        return parts;
    }
}

void IndexPart(List<Statement.IndexPart> parts) :
{
    final String column;
    int length = 0;
    boolean functional = false;
    boolean descending = false;
}
{
    ( column = ParenthesizedText() { functional = true; } | column = Name() [ length = PrefixLength() ] )
    [ <ASC> | <DESC> { descending = true; } ]
    { parts.add(new Statement.IndexPart(column, length, descending, functional)); }
}

int PrefixLength() :
{
    final Token first;
    final int length;
}
{
    first = <LPAREN> length = Size() <RPAREN>
    {
        if (length == 0) {
            option(SqlOption.EMPTY_PREFIX, first);
        }
        return length;
    }
}

Statement CreateIndex(boolean unique, IndexKind kind) :
{
    IndexOptions options = IndexOptions.DEFAULT.withKind(kind);
    final String name;
    final TableName table;
    final List<Statement.IndexPart> parts;
    final AlterMethod method;
}
{
    name = Name() [ options = IndexType(options) ] <ON> table = TableName() parts = KeyParts(!kind.isSearch())
    options = MoreIndexOptions(options) method = MethodClauses()
    { return new Statement.CreateIndex(table, new Statement.IndexSpec(name, false, unique, parts, options), method); }
}

ForeignKeyBuilder References() :
{
    final Token first = getToken(1);
    final TableName table;
    final ForeignKeyBuilder key;
    final List<Statement.IndexPart> columns;
}
{
    <REFERENCES> table = TableName() { key = new ForeignKeyBuilder(table); }
    [ columns = KeyParts(false) { key.parentColumns(columns); } ]
    ( LOOKAHEAD(1) ReferenceOption(key) )*
    { clause(Outline.Kind.REFERENCES, first); return key; }
}

void ReferenceOption(ForeignKeyBuilder key) :
{
    final Token first = getToken(1);
    final ForeignKey.Action action;
}
{
    <ON>
    (
        <DELETE> action = ReferentialAction() { key.onDelete(action); clause(Outline.Kind.ON_DELETE_ACTION, first); }
    |
        <UPDATE> action = ReferentialAction() { key.onUpdate(action); clause(Outline.Kind.ON_UPDATE_ACTION, first); }
    )
|
    <MATCH> Word() { option(SqlOption.MATCH, first); }
}

ForeignKey.Action ReferentialAction() :
{
    final Token first = getToken(1);
}
{
    <CASCADE> { return ForeignKey.Action.CASCADE; }
|
    <RESTRICT> { return ForeignKey.Action.RESTRICT; }
|
    <SET> ( <NULL> { return ForeignKey.Action.SET_NULL; } | <DEFAULT_> { option(SqlOption.SET_DEFAULT_ACTION, first); return ForeignKey.Action.SET_DEFAULT; } )
|
    <NO> <ACTION> { return ForeignKey.Action.NO_ACTION; }
}

boolean Enforcement() :
{
}
{
    <ENFORCED> { return true; } | <NOT> <ENFORCED> { return false; }
}

void AlterCheck(List<AlterAction> actions) :
{
    final String name;
    final boolean enforced;
    boolean anyKind = false;
}
{
    ( <CHECK> | <CONSTRAINT> { anyKind = true; } ) name = Name() enforced = Enforcement()
    { actions.add(new AlterAction.EnforceCheck(name, anyKind ? Constraint.class : CheckConstraint.class, enforced)); }
}

/** Keeps the text of the condition, which is later parsed again and compiled for the table. */
void Check(List<AlterAction> elements, String name) :
{
    final String condition;
    boolean enforced = true;
}
{
    <CHECK> condition = ParenthesizedText() [ LOOKAHEAD(2) enforced = Enforcement() ]
    { elements.add(new AlterAction.AddConstraint(new CheckConstraint(name, condition, enforced))); }
}

String ParenthesizedText() :
{
    final Token first;
}
{
    <LPAREN> { first = token; } Expression(ExprContext.ACCEPT_SUB_QUERY) <RPAREN> { clause(Outline.Kind.EXPRESSION, first); return portableFrom(first); }
}

JAVACODE String portableFrom(Token first)
{
    final List<io.polarj.sql.lex.Token> tokens = new ArrayList<io.polarj.sql.lex.Token>();
    for (Token each = first; each != token.next; each = each.next) {
        if (each.kind == CONCAT) {
            unsupported("|| as CONCAT in a table definition");
        }
        tokens.add((io.polarj.sql.lex.Token) each.getValue());
    }
    return io.polarj.sql.lex.PortableText.of(getOriginalSql(), tokens);
}

/** Adds the column's inline keys and constraints to {@code elements}. */
ColumnBuilder Column(List<AlterAction> elements) :
{
    final Token first = getToken(1);
    final String name;
    final WrittenType type;
    final ColumnBuilder column;
}
{
    name = Name() type = MySqlDataType() { column = new ColumnBuilder(name, type); clause(Outline.Kind.TYPE, first.next); }
    (
        ( <UNSIGNED> { column.unsigned(); } | <ZEROFILL> { column.zerofill(); } | <SIGNED> )
        { typeAttribute(Outline.Kind.SIGN, column.takesSign(), token); }
    )*
    { CharacterSets(column); }
    ( ColumnAttribute(column, elements) )*
    { outline().add(Outline.Kind.COLUMN, name, spanFrom(first)); return column; }
}

JAVACODE void typeAttribute(Outline.Kind kind, boolean applies, Token first)
{
    if (applies) {
        clause(kind, first);
    } else {
        option(SqlOption.TYPE_ATTRIBUTE, first);
    }
}

JAVACODE void CharacterSets(ColumnBuilder column)
{
    while (true) {
        final Token first = getToken(1);
        final String charset = CharacterSetOfType();
        if (charset != null) {
            column.charset(charset);
        } else if (skipWords("BINARY")) {
            column.binary();
        } else {
            return;
        }
        typeAttribute(Outline.Kind.CHARSET, column.takesCollation(), first);
    }
}

void ColumnAttribute(ColumnBuilder column, List<AlterAction> elements) :
{
    final Token first = getToken(1);
    String text = null;
    final int srid;
    final int precision;
    final boolean visible;
}
{
    <NOT> <NULL> { column.nullable(false); }
|
    <NULL> { column.nullable(true); clause(Outline.Kind.NULL, first); }
|
    <DEFAULT_> text = DefaultText() { column.defaultValue(text); clause(Outline.Kind.DEFAULT, first); }
|
    <ON> <UPDATE> precision = CurrentTime()
    {
        column.updatedNow();
        clause(Outline.Kind.ON_UPDATE, first);
        if (precision != column.scale()) {
            outline().add(SqlOption.ON_UPDATE_PRECISION, String.valueOf(precision), spanFrom(first));
        }
    }
|
    <AUTO_INCREMENT> { column.autoIncrement(); }
|
    <SRID> srid = Size() { column.srid(srid); }
|
    <UNIQUE> [ LOOKAHEAD(1) <KEY> ] { column.key(false); }
|
    [ <PRIMARY> ] <KEY> { column.key(true); }
|
    <COMMENT> <MYSQL_STRING> { column.comment(token.image); clause(Outline.Kind.COMMENT, first); }
|
    <COLLATE> text = Word() { column.collation(text); typeAttribute(Outline.Kind.COLLATE, column.takesCollation(), first); }
|
    <COLUMN_FORMAT> Word() { option(SqlOption.COLUMN_FORMAT, first); }
|
    <STORAGE> Word() { option(SqlOption.COLUMN_STORAGE, first); }
|
    visible = Visibility() { column.visible(visible); }
|
    References() { option(SqlOption.INLINE_REFERENCES, first); }
|
    [ text = ConstraintName() ] Check(elements, text) { clause(Outline.Kind.CHECK, first); }
|
    [ <GENERATED> <ALWAYS> ] <AS> text = ParenthesizedText() { column.generated(text, lexed(1).is("STORED")); }
    {
        if (lexed(1).is("STORED") || lexed(1).is("VIRTUAL")) {
            getNextToken();
        }
        clause(Outline.Kind.GENERATION, first);
    }
}

/** Returns the precision. */
int CurrentTime() :
{
    int precision = 0;
}
{
    ( <CURRENT_TIMESTAMP> | <LOCALTIME> | <LOCALTIMESTAMP> | <NOW> ) [ <LPAREN> [ precision = Size() ] <RPAREN> ]
    { return precision; }
}

/** The text of a default value, as it reads under any sql_mode. */
String DefaultText() :
{
    final String text;
    final Token first = getToken(1);
}
{
    text = ParenthesizedText() { return text; }
|
    (
        <NULL> | <TRUE> | <FALSE> | StringLiteral() | TemporalLiteral() | CurrentTime()
    |
        [ <PLUS> | <MINUS> ] ( <UNSIGNED_INTEGER_LITERAL> | <DECIMAL_NUMERIC_LITERAL> | <APPROX_NUMERIC_LITERAL> )
    )
    { return portableFrom(first); }
}

Statement AlterDatabase() :
{
    String name = null;
    final Map<String, String> options = new LinkedHashMap<String, String>();
}
{
    ( <DATABASE> | <SCHEMA> )
    [ LOOKAHEAD({ lexed(1).isName() && !lexed(1).is("CHARSET") && !lexed(1).is("ENCRYPTION") }) name = Name() ]
    ( TableOption(options, true) | <READ> <ONLY> { unsupported("read-only databases"); } )+
    { return new Statement.AlterDatabase(name, options); }
}

Statement AlterTable() :
{
    final TableName table;
    final List<AlterAction> actions = new ArrayList<AlterAction>();
    AlterMethod method = AlterMethod.DEFAULT;
}
{
    <TABLE> table = TableName()
    [
        ( method = MethodClause(method) | AlterAction(actions) )
        ( <COMMA> ( method = MethodClause(method) | AlterAction(actions) ) )*
    ]
    { return new Statement.AlterTable(table, actions, method); }
}

void AlterAction(List<AlterAction> actions) :
{
    final Token first = getToken(1);
    final String column;
    final String charset;
    String collation = null;
}
{
    <ADD> ( TableKey(actions) | [ <COLUMN> ] ( TableElements(actions) | PutColumn(actions, null) ) )
|
    <DROP> DropAction(actions)
|
    <MODIFY> [ <COLUMN> ] { column = getToken(1).image; } PutColumn(actions, column)
|
    <CHANGE> [ <COLUMN> ] column = Name() PutColumn(actions, column)
|
    <RENAME> RenameAction(actions)
|
    <ALTER> ( AlterIndex(actions) | AlterCheck(actions) | [ <COLUMN> ] AlterColumn(actions) )
|
    <CONVERT> <TO> CharacterSetWords() charset = Word() [ <COLLATE> collation = Word() ]
    { actions.add(new AlterAction.Convert(Collations.of(charset, collation, null))); }
|
    <FORCE> { actions.add(new AlterAction.Rebuild()); }
|
    ( <DISABLE> | <ENABLE> ) <KEYS> { outline().add(SqlOption.KEYS, first.image, spanFrom(first)); }
|
    <ORDER> <BY> OrderedColumn() ( LOOKAHEAD(2) <COMMA> OrderedColumn() )* { option(SqlOption.ORDER_BY, first); }
|
    ( AlterOption(actions) )+
}

void AlterIndex(List<AlterAction> actions) :
{
    final String name;
    final boolean visible;
}
{
    <INDEX> name = Name() visible = Visibility() { actions.add(new AlterAction.IndexVisibility(name, visible)); }
}

void AlterOption(List<AlterAction> actions) :
{
    final Map<String, String> option = new LinkedHashMap<String, String>();
}
{
    TableOption(option, false) { actions.add(new AlterAction.Options(option)); }
}

void OrderedColumn() :
{
}
{
    Name() [ <ASC> | <DESC> ]
}

/** {@code replaced}: the column that the new definition replaces, or null. */
void PutColumn(List<AlterAction> actions, String replaced) :
{
    final ColumnBuilder column;
    AlterAction.Place place = null;
    final String after;
}
{
    column = Column(actions)
    [ <FIRST> { place = new AlterAction.Place(null); } | <AFTER> after = Name() { place = new AlterAction.Place(after); } ]
    { actions.add(column.put(replaced, place)); }
}

void DropAction(List<AlterAction> actions) :
{
    final String name;
}
{
    <PRIMARY> <KEY> { actions.add(new AlterAction.DropIndex("PRIMARY")); }
|
    ( <INDEX> | <KEY> ) name = Name() { actions.add(new AlterAction.DropIndex(name)); }
|
    <FOREIGN> <KEY> name = Name() { actions.add(new AlterAction.DropConstraint(name, ForeignKey.class)); }
|
    <CHECK> name = Name() { actions.add(new AlterAction.DropConstraint(name, CheckConstraint.class)); }
|
    <CONSTRAINT> name = Name() { actions.add(new AlterAction.DropConstraint(name, Constraint.class)); }
|
    [ <COLUMN> ] name = Name() { actions.add(new AlterAction.DropColumn(name)); }
}

void RenameAction(List<AlterAction> actions) :
{
    final String from;
    final String to;
    final TableName table;
}
{
    <COLUMN> from = Name() <TO> to = Name() { actions.add(new AlterAction.RenameColumn(from, to)); }
|
    ( <INDEX> | <KEY> ) from = Name() <TO> to = Name() { actions.add(new AlterAction.RenameIndex(from, to)); }
|
    [ <TO> | <AS> ] table = TableName() { actions.add(new AlterAction.RenameTo(table)); }
}

void AlterColumn(List<AlterAction> actions) :
{
    final Token first = getToken(1);
    final String column;
    final boolean visible;
    String text = null;
}
{
    column = Name()
    (
        <SET>
        (
            <DEFAULT_> text = DefaultText() { outline().add(Outline.Kind.SET_DEFAULT, column, spanFrom(first.next)); }
        |
            visible = Visibility() { actions.add(new AlterAction.ColumnVisibility(column, visible)); return; }
        )
    |
        <DROP> <DEFAULT_>
    )
    { actions.add(new AlterAction.SetDefault(column, text)); }
}

Statement DropStatement() :
{
    final boolean ifExists;
    boolean temporary = false;
    final String name;
    final TableName table;
    final List<TableName> tables;
    final AlterMethod method;
}
{
    <DROP>
    (
        ( <DATABASE> | <SCHEMA> ) ifExists = IfExists() name = Name() { return new Statement.DropDatabase(name, ifExists); }
    |
        <INDEX> ( <PRIMARY> { name = "PRIMARY"; } | name = Name() ) <ON> table = TableName() method = MethodClauses()
        { return new Statement.DropIndex(table, name, method); }
    |
        [ <TEMPORARY> { temporary = true; } ] ( <TABLE> | <TABLES> ) ifExists = IfExists() tables = TableNames()
        [ <RESTRICT> | <CASCADE> { option(SqlOption.DROP_CASCADE, token); } ]
        { return new Statement.DropTable(tables, ifExists, temporary); }
    )
}

List<TableName> TableNames() :
{
    final List<TableName> tables = new ArrayList<TableName>();
    TableName table;
}
{
    table = TableName() { tables.add(table); } ( <COMMA> table = TableName() { tables.add(table); } )* { return tables; }
}

Statement RenameTable() :
{
    final List<Statement.Rename> renames = new ArrayList<Statement.Rename>();
}
{
    <RENAME> ( <TABLE> | <TABLES> ) Rename(renames) ( <COMMA> Rename(renames) )*
    { return new Statement.RenameTable(renames); }
}

void Rename(List<Statement.Rename> renames) :
{
    final TableName from;
    final TableName to;
}
{
    from = TableName() <TO> to = TableName() { renames.add(new Statement.Rename(from, to)); }
}
