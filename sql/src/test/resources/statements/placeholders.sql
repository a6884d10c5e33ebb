# Placeholders outside queries and DML, and in the clauses that take only constants.
CREATE TABLE t (id INT PRIMARY KEY, s VARCHAR(10));
= rows 0
INSERT INTO t VALUES (1, 'a'), (2, 'b'), (3, 'c');
= rows 3
CREATE VIEW v AS SELECT id FROM t;
= rows 0
SET @one = 1, @two = 2, @text = 'b', @zone = '+02:00', @digits = '2', @none = NULL, @price = 1.50;
= rows 0

# SET: each expression takes its own placeholders.
PREPARE s FROM 'SET @a = ?, time_zone = ?, NAMES utf8mb4, @b = (SELECT s FROM t WHERE id = ? + ?),
  @@session.sql_select_limit = ? * 50, @c := CONCAT(?, ''?'')';
= rows 0
EXECUTE s USING @price, @zone, @one, @two, @two, @text;
= rows 0
SELECT @a, @@time_zone, @b, @@sql_select_limit, @c;
= @a | @@time_zone | @b | @@sql_select_limit | @c
= 1.50 | +02:00 | c | 100 | b?
EXECUTE s USING @one;
= error 1210 HY000: Incorrect arguments to EXECUTE
EXECUTE s USING @none, @text, @one, @one, @one, @one;
= error 1298 HY000: Unknown or incorrect time zone: 'b'
SELECT @a, @@time_zone, @b, @@sql_select_limit, @c;
= @a | @@time_zone | @b | @@sql_select_limit | @c
= 1.50 | +02:00 | c | 100 | b?
SET time_zone = DEFAULT, sql_select_limit = DEFAULT;
= rows 0
PREPARE s FROM 'SET SESSION div_precision_increment = ?';
= rows 0
EXECUTE s USING @two;
= rows 0
SELECT 1 / 3;
= 1 / 3
= 0.33
SET div_precision_increment = DEFAULT;
= rows 0
PREPARE s FROM 'SET @a = ? + 1';
= rows 0
EXECUTE s USING @digits;
= rows 0
SELECT @a;
= @a
= 3
PREPARE s FROM 'SET no_such_variable = ?';
= error 1193 HY000: Unknown system variable 'no_such_variable'
PREPARE s FROM 'SET @a = (SELECT ? FROM missing)';
= error 1146 42S02: Table 'placeholders.missing' doesn't exist
PREPARE s FROM 'SET NAMES ?';
= error 1064 42000: You have an error in your SQL syntax; check the manual that corresponds to your MySQL server version for the right syntax to use near '?' at line 1

PREPARE s FROM 'DO @a := ?, @b := ?';
= rows 0
= warning 1287: Setting user variables within expressions is deprecated and will be removed in a future release. Consider alternatives: 'SET variable=expression, ...', or 'SELECT expression(s) INTO variables(s)'.
= warning 1287: Setting user variables within expressions is deprecated and will be removed in a future release. Consider alternatives: 'SET variable=expression, ...', or 'SELECT expression(s) INTO variables(s)'.
EXECUTE s USING @text, @two;
= rows 0
SELECT @a, @b;
= @a | @b
= b | 2
PREPARE s FROM 'KILL QUERY ?';
= rows 0
SET @id = '4000000';
= rows 0
EXECUTE s USING @id;
= error 1094 HY000: Unknown thread id: 4000000
EXECUTE s USING @none;
= error 1094 HY000: Unknown thread id: 0
KILL '4000000';
= error 1094 HY000: Unknown thread id: 4000000

PREPARE s FROM 'SHOW FULL TABLES WHERE Table_type = ? OR Tables_in_placeholders = ?';
= rows 0
SET @kind = 'VIEW', @name = 't';
= rows 0
EXECUTE s USING @kind, @text;
= Tables_in_placeholders | Table_type
= v | VIEW
EXECUTE s USING @none, @name;
= Tables_in_placeholders | Table_type
= t | BASE TABLE
PREPARE s FROM 'SHOW TABLES WHERE Tables_in_placeholders IN (?, ?)';
= rows 0
EXECUTE s USING @text, @name;
= Tables_in_placeholders
= t
PREPARE s FROM 'SHOW COLUMNS FROM t WHERE Field LIKE ?';
= rows 0
SET @name = 'i%';
= rows 0
EXECUTE s USING @name;
= Field | Type | Null | Key | Default | Extra
= id | int | NO | PRI | NULL | 
PREPARE s FROM 'SHOW VARIABLES WHERE Variable_name = ?';
= rows 0
SET @name = 'autocommit';
= rows 0
EXECUTE s USING @name;
= Variable_name | Value
= autocommit | ON
PREPARE s FROM 'SHOW TABLES WHERE missing = ?';
= error 1054 42S22: Unknown column 'missing' in 'where clause'
PREPARE s FROM 'SHOW TABLES LIKE ?';
= error 1064 42000: You have an error in your SQL syntax; check the manual that corresponds to your MySQL server version for the right syntax to use near '?' at line 1

PREPARE s FROM 'CREATE TABLE copy SELECT id, ? AS n, ? AS label, ? AS price, ? AS absent, id + ? AS sum
  FROM t WHERE id > ? ORDER BY id LIMIT ?';
= rows 0
SET @long = REPEAT('x', 300);
= rows 0
EXECUTE s USING @two, @long, @price, @none, @digits, @one, @one;
= rows 1
SELECT id, n, LENGTH(label), price, absent, sum FROM copy;
= id | n | LENGTH(label) | price | absent | sum
= 2 | 2 | 300 | 1.500000000000000000000000000000 | NULL | 4
SHOW COLUMNS FROM copy;
= Field | Type | Null | Key | Default | Extra
= id | int | NO |  | NULL | 
= n | bigint | YES |  | NULL | 
= label | text | YES |  | NULL | 
= price | decimal(65,30) | YES |  | NULL | 
= absent | text | YES |  | NULL | 
= sum | bigint | YES |  | NULL | 
PREPARE s FROM 'CREATE TEMPORARY TABLE batch (n INT) SELECT ? AS n';
= rows 0
EXECUTE s USING @digits;
= rows 1
SELECT * FROM batch;
= n
= 2
PREPARE s FROM 'CREATE TABLE other SELECT ? FROM missing';
= error 1146 42S02: Table 'placeholders.missing' doesn't exist
PREPARE s FROM 'CREATE VIEW other AS SELECT ?';
= error 1351 HY000: View's SELECT contains a variable or parameter
PREPARE s FROM 'CREATE PROCEDURE other() SELECT ?';
= error 1295 HY000: This command is not supported in the prepared statement protocol yet

PREPARE s FROM 'SELECT ?, s INTO @a, @b FROM t WHERE id = ?';
= rows 0
EXECUTE s USING @price, @two;
= rows 1
SELECT @a, @b;
= @a | @b
= 1.50 | b
CREATE PROCEDURE plus(a INT, OUT total INT, b INT) SET total = a + b;
= rows 0
PREPARE s FROM 'CALL plus(? + ?, ?, ?)';
= rows 0
EXECUTE s USING @one, @two, @total, @digits;
= rows 0
SELECT @total;
= @total
= 5
PREPARE s FROM 'EXPLAIN SELECT ? FROM missing';
= error 1146 42S02: Table 'placeholders.missing' doesn't exist

PREPARE s FROM 'SELECT id FROM t ORDER BY id LIMIT ? OFFSET ?';
= rows 0
SET @all = 18446744073709551615;
= rows 0
EXECUTE s USING @all, @one;
= id
= 2
= 3
PREPARE s FROM 'SELECT LAG(id, ?, ?) OVER w AS l, NTILE(?) OVER w AS n, NTH_VALUE(id, ?) OVER w AS v,
  SUM(id) OVER (w ROWS BETWEEN ? PRECEDING AND ? FOLLOWING) AS s FROM t WINDOW w AS (ORDER BY id)';
= rows 0
EXECUTE s USING @one, @two, @two, @two, @one, @one;
= l | n | v | s
= 2 | 1 | NULL | 3
= 1 | 1 | 2 | 6
= 2 | 2 | 2 | 5
PREPARE s FROM 'SELECT SUM(id) OVER (ORDER BY id RANGE ? PRECEDING) AS s FROM t';
= rows 0
EXECUTE s USING @price;
= s
= 1
= 3
= 5
EXECUTE s USING @none;
= error 3586 HY000: Window '<unnamed window>': frame start or end is negative, NULL or of non-integral type
SET @day = '2024-01-02', @code = 65, @format = 'USA';
= rows 0
PREPARE s FROM 'SELECT {d ?} AS d, CHAR(? USING utf8mb4) AS c, GET_FORMAT(DATE, ?) AS f';
= rows 0
EXECUTE s USING @day, @code, @format;
= d | c | f
= 2024-01-02 | A | %m.%d.%Y

# A table's definition stores no placeholder. These fail when they are prepared.
CREATE TABLE plain (a INT CHECK (a > 0));
= rows 0
CREATE TABLE parts (a INT) PARTITION BY RANGE (a) (PARTITION p VALUES LESS THAN (5));
= rows 0
PREPARE s FROM 'CREATE TABLE n (a INT DEFAULT (? + 1))';
= error 3769 HY000: Default value expression of column 'a' contains a disallowed function.
PREPARE s FROM 'CREATE TABLE n (a INT DEFAULT (?)) SELECT 9 AS a';
= error 3769 HY000: Default value expression of column 'a' contains a disallowed function.
PREPARE s FROM 'CREATE TABLE n (a INT, b INT AS (a + ?) STORED)';
= error 3102 HY000: Expression of generated column 'b' contains a disallowed function.
PREPARE s FROM 'CREATE TABLE n (a INT CHECK (a > ?), b INT AS (?))';
= error 3102 HY000: Expression of generated column 'b' contains a disallowed function.
PREPARE s FROM 'CREATE TABLE n (a INT) PARTITION BY RANGE (a) (PARTITION p VALUES LESS THAN (? + 1))';
= error 1564 HY000: This partition function is not allowed
PREPARE s FROM 'CREATE TABLE n (a INT) PARTITION BY LIST COLUMNS (a) (PARTITION p VALUES IN (1, ?))';
= error 1564 HY000: This partition function is not allowed
PREPARE s FROM 'ALTER TABLE missing ADD b INT DEFAULT (?)';
= error 3769 HY000: Default value expression of column 'b' contains a disallowed function.
PREPARE s FROM 'ALTER TABLE plain MODIFY a INT DEFAULT (?)';
= error 3769 HY000: Default value expression of column 'a' contains a disallowed function.
PREPARE s FROM 'ALTER TABLE plain ADD b INT AS (a + ?)';
= error 3102 HY000: Expression of generated column 'b' contains a disallowed function.
PREPARE s FROM 'ALTER TABLE parts ADD PARTITION (PARTITION q VALUES LESS THAN (?))';
= error 1564 HY000: This partition function is not allowed
PREPARE s FROM 'ALTER TABLE parts REORGANIZE PARTITION p INTO (PARTITION q VALUES LESS THAN (?))';
= error 1564 HY000: This partition function is not allowed
PREPARE s FROM 'CREATE TABLE n (a INT DEFAULT ?)';
= error 1064 42000: You have an error in your SQL syntax; check the manual that corresponds to your MySQL server version for the right syntax to use near '?)' at line 1

# These fail when they are executed.
PREPARE s FROM 'CREATE TABLE n (a INT, CHECK (a > ?))';
= rows 0
EXECUTE s USING @one;
= error 3815 HY000: An expression of a check constraint 'n_chk_1' contains disallowed function.
EXECUTE s USING @text;
= error 3815 HY000: An expression of a check constraint 'n_chk_1' contains disallowed function.
PREPARE s FROM 'CREATE TABLE n (a INT CHECK (a > 0) CHECK (a + ?))';
= rows 0
EXECUTE s USING @one;
= error 3812 HY000: An expression of non-boolean type specified to a check constraint 'n_chk_2'.
PREPARE s FROM 'CREATE TEMPORARY TABLE n (a INT, CONSTRAINT c CHECK (a > ?) NOT ENFORCED)';
= rows 0
EXECUTE s USING @one;
= error 3815 HY000: An expression of a check constraint 'c' contains disallowed function.
PREPARE s FROM 'CREATE TABLE n (a INT, CHECK (a > ?)) SELECT 9 AS a';
= rows 0
EXECUTE s USING @text;
= error 3815 HY000: An expression of a check constraint 'n_chk_1' contains disallowed function.
PREPARE s FROM 'CREATE TABLE IF NOT EXISTS plain (a INT, CHECK (a > ?))';
= rows 0
EXECUTE s USING @one;
= error 3815 HY000: An expression of a check constraint 'plain_chk_1' contains disallowed function.
PREPARE s FROM 'CREATE TABLE n (a INT, KEY ((a + ?)))';
= rows 0
EXECUTE s USING @one;
= error 3758 HY000: Expression of functional index 'functional_index' contains a disallowed function.
PREPARE s FROM 'CREATE TABLE n (a INT) PARTITION BY HASH (a + ?) PARTITIONS 2';
= rows 0
EXECUTE s USING @one;
= error 1564 HY000: This partition function is not allowed
PREPARE s FROM 'CREATE TABLE n (a INT) PARTITION BY HASH (a + ?) SELECT 9 AS a';
= rows 0
EXECUTE s USING @text;
= error 1564 HY000: This partition function is not allowed
PREPARE s FROM 'CREATE TABLE n (a INT) PARTITION BY RANGE (a) SUBPARTITION BY HASH (a + ?) (PARTITION p VALUES LESS THAN (5))';
= rows 0
EXECUTE s USING @one;
= error 1564 HY000: This partition function is not allowed
PREPARE s FROM 'ALTER TABLE plain ADD b INT CHECK (b > ?)';
= rows 0
EXECUTE s USING @one;
= error 3815 HY000: An expression of a check constraint 'plain_chk_2' contains disallowed function.
PREPARE s FROM 'ALTER TABLE missing ADD CHECK (a > ?)';
= rows 0
EXECUTE s USING @one;
= error 1146 42S02: Table 'placeholders.missing' doesn't exist
PREPARE s FROM 'ALTER TABLE plain ALTER a SET DEFAULT (?)';
= rows 0
EXECUTE s USING @one;
= error 3769 HY000: Default value expression of column 'a' contains a disallowed function.
PREPARE s FROM 'ALTER TABLE plain ADD KEY k ((a + ?))';
= rows 0
EXECUTE s USING @one;
= error 3758 HY000: Expression of functional index 'k' contains a disallowed function.
PREPARE s FROM 'CREATE INDEX k ON plain ((a + ?))';
= rows 0
EXECUTE s USING @one;
= error 3758 HY000: Expression of functional index 'k' contains a disallowed function.
PREPARE s FROM 'ALTER TABLE plain PARTITION BY HASH (a + ?)';
= rows 0
EXECUTE s USING @one;
= error 1564 HY000: This partition function is not allowed
SELECT * FROM n;
= error 1146 42S02: Table 'placeholders.n' doesn't exist

# In a string or a comment, a question mark is no placeholder.
PREPARE s FROM 'CREATE TABLE n (a TEXT DEFAULT (''?'') CHECK (a <> ''??'' /* ? */)) SELECT ? AS b';
= rows 0
EXECUTE s USING @one;
= rows 1
SELECT a, b FROM n;
= a | b
= ? | 1
