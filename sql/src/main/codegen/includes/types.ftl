// Types of columns and casts, character sets.

/** A type with its sizes or members; WrittenType defines which of them each type accepts. */
WrittenType MySqlDataType() :
{
    final String name;
    int size = -1;
    int scale = -1;
    final List<String> members = new ArrayList<String>();
}
{
    name = TypeWords() { require(getToken(1).kind != LPAREN || WrittenType.sizes(name) > 0); }
    [
        <LPAREN>
        (
            Member(members) ( <COMMA> Member(members) )*
        |
            size = Size() { require(getToken(1).kind != COMMA || WrittenType.sizes(name) > 1); } [ <COMMA> scale = Size() ]
        )
        <RPAREN>
    ]
    {
        final WrittenType type = new WrittenType(name, size, scale, members);
        require(type.isComplete());
        return type;
    }
}

/** The longest sequence of words that names a type. */
JAVACODE String TypeWords()
{
    String found = null;
    int length = 0;
    String name = lexed(1).upper();
    for (int i = 1; i <= WrittenType.MAX_WORDS; i++) {
        if (WrittenType.exists(name)) {
            found = name;
            length = i;
        }
        name += " " + lexed(i + 1).upper();
    }
    require(found != null);
    for (; length > 0; length--) {
        getNextToken();
    }
    return found;
}

void Member(List<String> members) :
{
}
{
    <MYSQL_STRING> { members.add(token.image.replaceFirst("(?<! ) ++\\z", "")); }
|
    <MYSQL_BYTES> { unsupported("ENUM and SET members in hexadecimal"); }
}

/** The type of CAST and CONVERT. */
SqlDataTypeSpec MySqlCastType() :
{
    final SqlParserPos pos;
    final WrittenType written;
    String charset = null;
    boolean binary = false;
    ColumnType type;
}
{
    { pos = getPos(); }
    (
        LOOKAHEAD({ lexed(1).is("SIGNED") })
        <IDENTIFIER> [ <INTEGER> | <INT> ] { type = MySqlTypes.BIGINT; }
    |
        <UNSIGNED> [ <INTEGER> | <INT> ] { type = MySqlTypes.UNSIGNED_BIGINT; }
    |
        written = MySqlDataType()
        {
            binary = skipWords("BINARY");
            charset = CharacterSetOfType();
            binary = binary || skipWords("BINARY");
            type = written.cast(charset);
            require(type != null);
            if (binary) {
                type = MySqlTypes.collated(type, type.collation().characterSet().binaryCollation());
            }
        }
    )
    { return CastType.spec(type, pos); }
}

/** The character set after a type, or a word that stands for one. Null if neither follows. */
JAVACODE String CharacterSetOfType()
{
    if (skipWords("CHARACTER", "SET") || skipWords("CHAR", "SET") || skipWords("CHARSET")) {
        return Word();
    }
    return skipWords("ASCII") ? "latin1" : skipWords("UNICODE") ? "ucs2" : skipWords("BYTE") ? "binary" : null;
}

void CharacterSetWords() :
{
}
{
    ( <CHARACTER> | <CHAR> ) <SET>
|
    <CHARSET>
}

SqlDataTypeSpec CharacterSetType() :
{
    final String charset;
}
{
    charset = Word() { return CastType.spec(WrittenType.CHARACTERS.cast(charset), getPos()); }
}

/** A length. Values of more than nine digits become Integer.MAX_VALUE. */
int Size() :
{
}
{
    <UNSIGNED_INTEGER_LITERAL> { return token.image.length() > 9 ? Integer.MAX_VALUE : Integer.parseInt(token.image); }
}
