# LOAD DATA LOCAL. The comment "file:" holds the bytes that the client sends, with Java's escapes.
CREATE TABLE t (id INT PRIMARY KEY, s VARCHAR(8), n INT NOT NULL DEFAULT 7);
= rows 0
LOAD DATA LOCAL INFILE 'f' INTO TABLE t /* file:1\ta\\tb\t1\n2\t\\N\t\\N\n3\tNULL\t\n4\n5\tlonger than eight\t5x\textra\n1\tagain\t1\n6\ta\\\nb\t6\t\n\n7\t\\Nx\t7*/;
differs: the warnings of one row come in another order
= rows 8
= warning 1263: Column set to default value; NULL supplied to NOT NULL column 'n' at row 2
= warning 1366: Incorrect integer value: '' for column 'n' at row 3
= warning 1261: Row 4 doesn't contain data for all columns
= warning 1261: Row 4 doesn't contain data for all columns
= warning 1265: Data truncated for column 's' at row 5
= warning 1265: Data truncated for column 'n' at row 5
= warning 1262: Row 5 was truncated; it contained more data than there were input columns
= warning 1062: Duplicate entry '1' for key 't.PRIMARY'
= warning 1261: Row 8 doesn't contain data for all columns
= warning 1261: Row 8 doesn't contain data for all columns
= warning 1366: Incorrect integer value: '' for column 'id' at row 8
SELECT id, QUOTE(s) AS s, n FROM t ORDER BY id;
= id | s | n
= 0 | NULL | 0
= 1 | 'a	b' | 1
= 2 | NULL | 0
= 3 | 'NULL' | 0
= 4 | NULL | 0
= 5 | 'longer t' | 5
= 6 | 'a\nb' | 6
= 7 | 'Nx' | 7
TRUNCATE t;
= rows 0
LOAD DATA LOCAL INFILE 'f' INTO TABLE t /* file:*/;
= rows 0

# As spreadsheets save them: BOM, CRLF, semicolons, quoted line breaks and latin1
LOAD DATA LOCAL INFILE 'f' INTO TABLE t FIELDS TERMINATED BY ';' OPTIONALLY ENCLOSED BY '"' ESCAPED BY '' LINES TERMINATED BY '\r\n' IGNORE 1 LINES /* file:\357\273\277id;s;n\r\n1;"a;\r\nb";1\r\n2;"""q""";"2"\r\n3;NULL;3\r\n4;"NULL";4\r\n5;"a"b";5\r\n6;c:\\n\303\244;6\r\n7;"open;7*/;
= rows 7
= warning 1261: Row 7 doesn't contain data for all columns
LOAD DATA LOCAL INFILE 'f' INTO TABLE t CHARACTER SET latin1 COLUMNS TERMINATED BY ',' /* file:8,M\374ller\200,8\r\n*/;
differs: a warning names the line ends
= rows 1
= warning 1105: The file's lines end with CRLF, but the statement expects LF. Use LINES TERMINATED BY '\\r\\n'
LOAD DATA LOCAL INFILE 'f' INTO TABLE t FIELDS TERMINATED BY ',' /* file:9,ok,9\n10,M\374ller,10\n*/;
differs: the message names the column, the row and the remedy
= error 1300 HY000: Invalid utf8mb4 character string for column 's' at row 2: '\\xFCller'. Name the file's encoding with CHARACTER SET
LOAD DATA LOCAL INFILE 'f' INTO TABLE t FIELDS TERMINATED BY ',' /* file:\357\273\27711,bom,11\n*/;
= rows 1
= warning 1366: Incorrect integer value: '﻿11' for column 'id' at row 1
LOAD DATA LOCAL INFILE 'f' INTO TABLE t (s, id) /* file:\357\273\277bom\t12\n*/;
differs: a byte order mark in the data gives a warning
= rows 1
= warning 1105: The file's byte order mark was loaded into column 's' at row 1
LOAD DATA LOCAL INFILE 'f' INTO TABLE t CHARACTER SET sjis /* file:13\t\225\\\t13\n*/;
= rows 1
SELECT id, HEX(s), n FROM t ORDER BY id;
= id | HEX(s) | n
= 0 | 626F6D | 11
= 1 | 613B0D0A62 | 1
= 2 | 227122 | 2
= 3 | NULL | 3
= 4 | 4E554C4C | 4
= 5 | 612262 | 5
= 6 | 633A5C6EC3A4 | 6
= 7 | 226F70656E3B37 | 0
= 8 | 4DC3BC6C6C6572E282AC | 8
= 12 | EFBBBF626F6D | 7
= 13 | E8A1A8 | 13
TRUNCATE t;
= rows 0

# Other formats
LOAD DATA LOCAL INFILE 'f' INTO TABLE t FIELDS TERMINATED BY '||' LINES STARTING BY '>>' TERMINATED BY 0x1e /* file:x>>1||a|b||1\036no prefix\036>>2||||2\036*/;
= rows 2
LOAD DATA LOCAL INFILE 'f' INTO TABLE t FIELDS TERMINATED BY ',' ENCLOSED BY '"' ESCAPED BY '"' /* file:3,"a""n",3\n4,"",4\n*/;
= rows 2
LOAD DATA LOCAL INFILE 'f' INTO TABLE t FIELDS TERMINATED BY ',' LINES TERMINATED BY '' IGNORE 1 LINES /* file:id,s,n,5,a,5,6,b,6*/;
= rows 2
LOAD DATA LOCAL INFILE 'f' REPLACE INTO TABLE t /* file:1\tnew\t1\n7\tnew\t7\n*/;
= rows 3
LOAD DATA LOCAL INFILE 'f' REPLACE INTO TABLE t /* file:8\ta\t8\n9\ta\tx\n*/;
= error 1366 HY000: Incorrect integer value: 'x' for column 'n' at row 2
LOAD DATA LOCAL INFILE 'f' REPLACE INTO TABLE t /* file:10\ta\n*/;
= error 1261 01000: Row 1 doesn't contain data for all columns
BEGIN;
= rows 0
LOAD DATA LOCAL INFILE 'f' INTO TABLE t /* file:20\ta\t1\n*/;
= rows 1
ROLLBACK;
= rows 0
SELECT * FROM t ORDER BY id;
= id | s | n
= 1 | new | 1
= 2 |  | 2
= 3 | a"n | 3
= 4 |  | 4
= 5 | a | 5
= 6 | b | 6
= 7 | new | 7

# Variables, SET and computed columns
CREATE TABLE u (id SERIAL, day DATE, price DECIMAL(6,2) CHECK (price < 100), qty INT, total DECIMAL(8,2), unlisted INT NOT NULL, g INT AS (qty + 1), owner INT, FOREIGN KEY (owner) REFERENCES t (id));
= rows 0
LOAD DATA LOCAL INFILE 'f' INTO TABLE u FIELDS TERMINATED BY ';' (@day, @price, qty, @owner) SET id = NULL, day = STR_TO_DATE(@day, '%d.%m.%Y'), price = REPLACE(@price, ',', '.'), total = price * qty, owner = NULLIF(@owner, '') /* file:24.12.2025;1,50;4;1\n\\N;2;1;\n1.1.2020;3;1\n1.1.2020;200;1;1\n1.1.2020;2;1;99\n*/;
= rows 3
= warning 3819: Check constraint 'u_chk_1' is violated.
= warning 1452: Cannot add or update a child row: a foreign key constraint fails (`load_data`.`u`, CONSTRAINT `u_ibfk_1` FOREIGN KEY (`owner`) REFERENCES `t` (`id`))
SELECT *, LAST_INSERT_ID(), @price FROM u ORDER BY id;
= id | day | price | qty | total | unlisted | g | owner | LAST_INSERT_ID() | @price
= 1 | 2025-12-24 | 1.50 | 4 | 6.00 | 0 | 5 | 1 | 1 | 2
= 2 | NULL | 2.00 | 1 | 2.00 | 0 | 2 | NULL | 1 | 2
= 3 | 2020-01-01 | 3.00 | 1 | 3.00 | 0 | 2 | NULL | 1 | 2
CREATE TEMPORARY TABLE v (a INT, g INT AS (a * 2), d DATE, x DECIMAL(5,2), f DOUBLE, e ENUM('p','q') NOT NULL, b VARBINARY(4), k INT DEFAULT 3);
= rows 0
LOAD DATA LOCAL INFILE 'f' INTO TABLE v /* file:1\t9\t2020-1-2\t1.5\t1e2\tq\ta\\0\t1\n\t0\t\t\t\t\t\t\n3\t0\t24.12.2025\t1,5\t1,5\n*/;
differs: no note that a decimal was rounded
= rows 3
= warning 1366: Incorrect integer value: '' for column 'a' at row 2
= warning 1265: Data truncated for column 'd' at row 2
= warning 1366: Incorrect decimal value: '' for column 'x' at row 2
= warning 1265: Data truncated for column 'f' at row 2
= warning 1265: Data truncated for column 'e' at row 2
= warning 1366: Incorrect integer value: '' for column 'k' at row 2
= warning 1261: Row 3 doesn't contain data for all columns
= warning 1261: Row 3 doesn't contain data for all columns
= warning 1261: Row 3 doesn't contain data for all columns
= warning 1265: Data truncated for column 'd' at row 3
= warning 1265: Data truncated for column 'x' at row 3
= warning 1265: Data truncated for column 'f' at row 3
SELECT a, g, CONCAT(d), x, f, e, b, k FROM v;
= a | g | CONCAT(d) | x | f | e | b | k
= 1 | 2 | 2020-01-02 | 1.50 | 100 | q | 0x6100 | 1
= 0 | 0 | 0000-00-00 | 0.00 | 0 |  | 0x | 0
= 3 | 6 | 0000-00-00 | 1.00 | 1 |  | NULL | 0
LOAD DATA LOCAL INFILE 'f' INTO TABLE t (absent) /* file:1*/;
= error 1054 42S22: Unknown column 'absent' in 'field list'
LOAD DATA LOCAL INFILE 'f' INTO TABLE absent /* file:1*/;
= error 1146 42S02: Table 'load_data.absent' doesn't exist
LOAD DATA LOCAL INFILE 'f' INTO TABLE t FIELDS ENCLOSED BY 'ab' /* file:1*/;
= error 1083 42000: Field separator argument is not what is expected; check the manual
PREPARE p FROM 'LOAD DATA INFILE ''f'' INTO TABLE t';
= error 1295 HY000: This command is not supported in the prepared statement protocol yet

# Views and stored programs
CREATE VIEW small AS SELECT n AS amount, id FROM t WHERE n < 10 WITH CHECK OPTION;
= rows 0
CREATE TRIGGER mark BEFORE INSERT ON t FOR EACH ROW SET NEW.s = 'marked';
= rows 0
LOAD DATA LOCAL INFILE 'f' INTO TABLE small (@n, id) SET amount = @n * 2 /* file:1\t31\n7\t32\n*/;
= rows 1
= warning 1369: CHECK OPTION failed 'load_data.small'
SELECT * FROM t WHERE id > 30;
= id | s | n
= 31 | marked | 2
CREATE PROCEDURE p() LOAD DATA INFILE 'f' INTO TABLE t;
= error 1314 0A000: LOAD DATA is not allowed in stored procedures
DROP TRIGGER mark;
= rows 0
DROP VIEW small;
= rows 0

# DEFAULT in the SET list
CREATE TABLE stock (id INT AUTO_INCREMENT PRIMARY KEY, name VARCHAR(9), n INT DEFAULT 7, twice INT DEFAULT (n * 2), g INT AS (n + 1), note TEXT);
= rows 0
LOAD DATA LOCAL INFILE 'f' INTO TABLE stock (name, n) SET n = DEFAULT, id = default, twice = DEFAULT, g = DEFAULT, note = DEFAULT /* file:nail\t1\n*/;
= rows 1
LOAD DATA LOCAL INFILE 'f' INTO TABLE stock (name) SET n = DEFAULT(n) + 1, twice = DEFAULT /* file:screw\n*/;
= rows 1
SELECT name, n, twice, g, note, id > 0 AS numbered FROM stock ORDER BY id;
= name | n | twice | g | note | numbered
= nail | 7 | 14 | 8 | NULL | 1
= screw | 8 | 16 | 9 | NULL | 1
