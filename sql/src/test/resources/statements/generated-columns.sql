# Generated columns, expression defaults, and functional and descending indexes.
CREATE TABLE box (id INT PRIMARY KEY, w INT, area SMALLINT AS (w * w), twice INT GENERATED ALWAYS AS (box.area * 2) STORED NOT NULL UNIQUE, KEY (area));
= rows 0
INSERT INTO box (id, w) VALUES (1,2),(2,3);
= rows 2
INSERT INTO box VALUES (3,4,DEFAULT,DEFAULT);
= rows 1
INSERT INTO box VALUES (4,5,25,DEFAULT);
= error 3105 HY000: The value specified for generated column 'area' in table 'box' is not allowed.
INSERT INTO box SELECT * FROM box;
= error 3105 HY000: The value specified for generated column 'area' in table 'box' is not allowed.
INSERT INTO box (id, w) VALUES (4,NULL);
= error 1048 23000: Column 'twice' cannot be null
INSERT INTO box (id, w) VALUES (4,5),(5,200);
= error 1264 22003: Out of range value for column 'area' at row 2
INSERT INTO box (id, w) VALUES (4,-2);
= error 1062 23000: Duplicate entry '8' for key 'box.twice'
INSERT INTO box (id, w) VALUES (4,-2) AS new ON DUPLICATE KEY UPDATE w = new.w * -4;
= rows 2
REPLACE INTO box (id, w) VALUES (5,-3);
= rows 2
UPDATE box SET area = 1;
= error 3105 HY000: The value specified for generated column 'area' in table 'box' is not allowed.
UPDATE box SET w = w + 10, area = DEFAULT WHERE area > 10;
= rows 2
SELECT * FROM box ORDER BY id;
= id | w | area | twice
= 1 | 18 | 324 | 648
= 3 | 14 | 196 | 392
= 5 | -3 | 9 | 18
SELECT id FROM box WHERE w * w = 9;
= id
= 5
SHOW CREATE TABLE box;
= Table | Create Table
= box | CREATE TABLE `box` (\n  `id` int NOT NULL,\n  `w` int DEFAULT NULL,\n  `area` smallint GENERATED ALWAYS AS ((`w` * `w`)) VIRTUAL,\n  `twice` int GENERATED ALWAYS AS ((`area` * 2)) STORED NOT NULL,\n  PRIMARY KEY (`id`),\n  UNIQUE KEY `twice` (`twice`),\n  KEY `area` (`area`)\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci
SHOW COLUMNS FROM box;
= Field | Type | Null | Key | Default | Extra
= id | int | NO | PRI | NULL | 
= w | int | YES |  | NULL | 
= area | smallint | YES | MUL | NULL | VIRTUAL GENERATED
= twice | int | NO | UNI | NULL | STORED GENERATED
ALTER TABLE box DROP w;
= error 3108 HY000: Column 'w' has a generated column dependency.
ALTER TABLE box RENAME COLUMN w TO v;
= error 3108 HY000: Column 'w' has a generated column dependency.
ALTER TABLE box MODIFY area INT;
= error 3106 HY000: 'Changing the STORED status' is not supported for generated columns.
ALTER TABLE box MODIFY area INT AS (w + 1), ADD label VARCHAR(20) AS (CONCAT("w=", IF(w > 0, w, 'none'))) FIRST;
= rows 3
RENAME TABLE box TO crate;
= rows 0
UPDATE crate a JOIN crate b ON a.id = b.id - 2 SET b.w = a.twice WHERE a.id = 1;
= rows 1
SELECT * FROM crate ORDER BY id;
= label | id | w | area | twice
= w=18 | 1 | 18 | 19 | 38
= w=38 | 3 | 38 | 39 | 78
= w=none | 5 | -3 | -2 | -4
CREATE TABLE plain SELECT * FROM crate;
= rows 3
UPDATE plain SET area = 0;
= rows 3
CREATE TABLE bad (a INT AS (b), b INT AS (1));
= error 3107 HY000: Generated column can refer only to generated columns defined prior to it.
CREATE TABLE bad (a INT AS (absent));
= error 1054 42S22: Unknown column 'absent' in 'generated column function'
CREATE TABLE bad (a DOUBLE AS (RAND()));
= error 3763 HY000: Expression of generated column 'a' contains a disallowed function: rand.
CREATE TABLE bad (a DATETIME AS (NOW()));
= error 3763 HY000: Expression of generated column 'a' contains a disallowed function: now.
CREATE TABLE bad (a INT AS (@v));
= error 3772 HY000: Default value expression of column 'a' cannot refer user or system variables.
CREATE TABLE bad (a INT AS ((SELECT 1)));
= error 3102 HY000: Expression of generated column 'a' contains a disallowed function.
CREATE TABLE bad (a INT, b INT AS (SUM(a)));
= error 1111 HY000: Invalid use of group function
CREATE TABLE bad (id SERIAL, a INT AS (id));
= error 3109 HY000: Generated column 'a' cannot refer to auto-increment column.
CREATE TABLE bad (a INT AS (1) DEFAULT 1);
= error 1221 HY000: Incorrect usage of DEFAULT and generated column
CREATE TABLE bad (a INT AS (1) PRIMARY KEY);
= error 3106 HY000: 'Defining a virtual generated column as primary key' is not supported for generated columns.

# Foreign keys
CREATE TABLE bad (p INT, g INT AS (p), FOREIGN KEY (g) REFERENCES crate (id));
= error 3733 HY000: Foreign key 'bad_ibfk_1' uses virtual column 'g' which is not supported.
CREATE TABLE bad (p INT, g INT AS (p) STORED, FOREIGN KEY (g) REFERENCES crate (id) ON UPDATE CASCADE);
= error 3104 HY000: Cannot define foreign key with ON UPDATE CASCADE clause on a generated column.
CREATE TABLE bad (p INT, g INT AS (p) STORED, FOREIGN KEY (p) REFERENCES crate (id) ON UPDATE CASCADE);
= error 1215 HY000: Cannot add foreign key constraint
CREATE TABLE child (p INT, g INT AS (p + 1), FOREIGN KEY (p) REFERENCES crate (id) ON UPDATE CASCADE ON DELETE SET NULL);
= rows 0
INSERT INTO child (p) VALUES (1),(3);
= rows 2
UPDATE crate SET id = 10 WHERE id = 1;
= rows 1
DELETE FROM crate WHERE id = 3;
= rows 1
SELECT * FROM child ORDER BY p;
= p | g
= NULL | NULL
= 10 | 11

# Expression defaults
CREATE TABLE d (h INT DEFAULT (w * 2), w INT DEFAULT 1, g INT AS (h + 1), k INT DEFAULT (g + 1), j JSON DEFAULT (JSON_ARRAY(w)), u CHAR(36) DEFAULT (UUID()));
= rows 0
INSERT INTO d (w, h) VALUES (4,DEFAULT),(DEFAULT,7);
= rows 2
ALTER TABLE d ADD n INT DEFAULT (w + 100);
= rows 2
UPDATE plain JOIN d ON plain.id = d.w SET d.h = DEFAULT;
= rows 1
SELECT h, w, g, k, j, n, LENGTH(u) FROM d ORDER BY w;
= h | w | g | k | j | n | LENGTH(u)
= 2 | 1 | 3 | 9 | [1] | 101 | 36
= 8 | 4 | 9 | 10 | [4] | 104 | 36
SHOW CREATE TABLE d;
= Table | Create Table
= d | CREATE TABLE `d` (\n  `h` int DEFAULT ((`w` * 2)),\n  `w` int DEFAULT '1',\n  `g` int GENERATED ALWAYS AS ((`h` + 1)) VIRTUAL,\n  `k` int DEFAULT ((`g` + 1)),\n  `j` json DEFAULT (json_array(`w`)),\n  `u` char(36) DEFAULT (uuid()),\n  `n` int DEFAULT ((`w` + 100))\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci
UPDATE d SET w = DEFAULT(h);
= error 3773 HY000: DEFAULT function cannot be used with default value expressions
ALTER TABLE d DROP w;
= error 3766 HY000: Column 'w' of table 'd' has a default value expression dependency and cannot be dropped or renamed.
CREATE TABLE bad (a INT DEFAULT (b), b INT DEFAULT (1));
= error 3767 HY000: Default value expression of column 'a' cannot refer to a column defined after it if that column is a generated column or has an expression as default value.
CREATE TABLE bad (id SERIAL, a INT DEFAULT (id));
= error 3768 HY000: Default value expression of column 'a' cannot refer to an auto-increment column.
CREATE TABLE bad (a INT DEFAULT ((SELECT 1)));
= error 3769 HY000: Default value expression of column 'a' contains a disallowed function.

# Functional indexes
CREATE TABLE f (s VARCHAR(9) COLLATE utf8mb4_bin, n INT, j JSON, UNIQUE ((LOWER(s))), KEY plus ((n+1) DESC, s));
= rows 0
INSERT INTO f VALUES ('Ab',1,'{"k":5}'),('cd',2,'{"k":6}'),(NULL,3,NULL);
= rows 3
INSERT INTO f VALUES ('aB',4,NULL);
= error 1062 23000: Duplicate entry 'ab' for key 'f.functional_index'
SHOW CREATE TABLE f;
= Table | Create Table
= f | CREATE TABLE `f` (\n  `s` varchar(9) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin DEFAULT NULL,\n  `n` int DEFAULT NULL,\n  `j` json DEFAULT NULL,\n  UNIQUE KEY `functional_index` ((lower(`s`))),\n  KEY `plus` (((`n` + 1)) DESC,`s`)\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci
SELECT INDEX_NAME, COLUMN_NAME, COLLATION, EXPRESSION FROM information_schema.statistics WHERE table_schema = DATABASE() AND table_name = 'f' ORDER BY 1, seq_in_index;
= INDEX_NAME | COLUMN_NAME | COLLATION | EXPRESSION
= functional_index | NULL | A | lower(`s`)
= plus | NULL | D | (`n` + 1)
= plus | s | A | NULL
CREATE INDEX by_k ON f ((CAST(j->>'$.k' AS UNSIGNED)));
differs: the count of affected rows depends on whether the table is copied
= rows 0
ALTER TABLE f ADD z INT;
= rows 0
SELECT * FROM f WHERE LOWER(s) = 'ab';
= s | n | j | z
= Ab | 1 | {"k": 5} | NULL
SELECT n FROM f FORCE INDEX (plus) WHERE n + 1 = 3;
= n
= 2
SELECT n FROM f FORCE INDEX (plus) WHERE n + 2 = 3;
= n
= 1
SELECT n FROM f WHERE CAST(j->>'$.k' AS UNSIGNED) IN (6, 7);
= n
= 2
SELECT * FROM f NATURAL JOIN (SELECT 2 AS n) AS two;
= n | s | j | z
= 2 | cd | {"k": 6} | NULL
UPDATE f JOIN (SELECT 2 AS n) AS two USING (n) SET s = 'AB';
= error 1062 23000: Duplicate entry 'ab' for key 'f.functional_index'
ALTER TABLE f DROP n;
= error 3837 HY000: Column 'n' has a functional index dependency and cannot be dropped or renamed.
ALTER TABLE f DROP INDEX plus, DROP n;
differs: the count of affected rows depends on whether the table is copied
= rows 0
DESCRIBE f;
= Field | Type | Null | Key | Default | Extra
= s | varchar(9) | YES |  | NULL | 
= j | json | YES |  | NULL | 
= z | int | YES |  | NULL | 
CREATE TEMPORARY TABLE copy LIKE f;
= rows 0
INSERT INTO copy SELECT * FROM f;
= rows 3
INSERT INTO copy (s) VALUES ('CD');
= error 1062 23000: Duplicate entry 'cd' for key 'copy.functional_index'
CREATE INDEX i ON f ((z));
= error 3762 HY000: Functional index on a column is not supported. Consider using a regular index instead.
CREATE INDEX i ON f ((j->'$.k'));
= error 3753 42000: Cannot create a functional index on a function that returns a JSON or GEOMETRY value.
CREATE INDEX i ON f ((j->>'$.k'));
= error 3757 HY000: Cannot create a functional index on an expression that returns a BLOB or TEXT. Please consider using CAST.
CREATE INDEX i ON f ((z + RAND()));
= error 3758 HY000: Expression of functional index 'i' contains a disallowed function.
ALTER TABLE f ADD PRIMARY KEY ((z + 1));
= error 3756 HY000: The primary key cannot be a functional index

# Descending indexes
CREATE TABLE down (id INT AUTO_INCREMENT, n INT, PRIMARY KEY (id DESC), KEY (n DESC), FOREIGN KEY (n) REFERENCES down (id));
= rows 0
INSERT INTO down (n) VALUES (NULL),(1),(2);
= rows 3, key 1
SHOW CREATE TABLE down;
= Table | Create Table
= down | CREATE TABLE `down` (\n  `id` int NOT NULL AUTO_INCREMENT,\n  `n` int DEFAULT NULL,\n  PRIMARY KEY (`id` DESC),\n  KEY `n` (`n` DESC),\n  KEY `n_2` (`n`),\n  CONSTRAINT `down_ibfk_1` FOREIGN KEY (`n`) REFERENCES `down` (`id`)\n) ENGINE=InnoDB AUTO_INCREMENT=4 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci
ALTER TABLE down AUTO_INCREMENT = 1;
= rows 0
INSERT INTO down (n) VALUES (1);
differs: MySQL takes the smallest id of a descending key for the largest, and finds a duplicate
= rows 1, key 4
DELETE FROM down WHERE id = 2;
= error 1451 23000: Cannot delete or update a parent row: a foreign key constraint fails (`generated_columns`.`down`, CONSTRAINT `down_ibfk_1` FOREIGN KEY (`n`) REFERENCES `down` (`id`))

# The meaning of an expression does not depend on sql_mode.
SET sql_mode = 'ANSI_QUOTES,NO_BACKSLASH_ESCAPES';
= rows 0
CREATE TABLE quoted (a CHAR(1), b VARCHAR(9) AS (CONCAT("a", '\n')));
= rows 0
SET sql_mode = DEFAULT;
= rows 0
INSERT INTO quoted (a) VALUES ('x');
= rows 1
SELECT HEX(b) FROM quoted;
= HEX(b)
= 785C6E

# As mysqldump writes them, and together with views, triggers and FULLTEXT
CREATE TABLE dumped (j JSON, s VARCHAR(20) GENERATED ALWAYS AS (json_unquote(json_extract(`j`,_utf8mb4'$.s'))) VIRTUAL, d DATE GENERATED ALWAYS AS (str_to_date(`s`,_utf8mb4'%d.%m.%Y')) STORED, KEY k (((cast(json_unquote(json_extract(`j`,_utf8mb4'$.s')) as char(30) charset utf8mb4) collate utf8mb4_bin))));
= rows 0
CREATE VIEW over_dumped AS SELECT * FROM dumped;
= rows 0
INSERT INTO over_dumped VALUES ('{"s":"2.1.2020"}', DEFAULT, DEFAULT);
= rows 1
SELECT * FROM over_dumped WHERE j->>'$.s' = '2.1.2020';
= j | s | d
= {"s": "2.1.2020"} | 2.1.2020 | 2020-01-02
CREATE FULLTEXT INDEX words ON dumped (s);
= error 3106 HY000: 'Fulltext index on virtual generated column' is not supported for generated columns.
CREATE FULLTEXT INDEX words ON quoted (a DESC);
= error 1221 HY000: Incorrect usage of spatial/fulltext/hash index and explicit index order
CREATE TRIGGER shout BEFORE INSERT ON crate FOR EACH ROW SET NEW.w = 50;
= rows 0
INSERT INTO crate (id) VALUES (50);
= rows 1
SELECT * FROM crate WHERE id = 50;
= label | id | w | area | twice
= w=50 | 50 | 50 | 51 | 102
CREATE FUNCTION unity() RETURNS INT DETERMINISTIC RETURN 1;
= rows 0
CREATE TABLE bad (a INT AS (unity()));
differs: an unknown function is reported as such, not as disallowed
= error 1305 42000: FUNCTION generated_columns.unity does not exist
DROP TRIGGER shout;
= rows 0
DROP FUNCTION unity;
= rows 0
DROP VIEW over_dumped;
= rows 0

-- JSON_VALUE with RETURNING in an index, a column and a check.
CREATE TABLE owned (id INT PRIMARY KEY, doc JSON, price DECIMAL(6,2) AS (JSON_VALUE(doc, '$.price' RETURNING DECIMAL(6,2) DEFAULT 0 ON EMPTY)), UNIQUE KEY owner ((JSON_VALUE(doc, '$.owner' RETURNING UNSIGNED))), KEY name ((JSON_VALUE(doc, '$.name' RETURNING CHAR(9)))), CHECK (JSON_VALUE(doc, '$.owner' RETURNING SIGNED) > 0));
= rows 0
INSERT INTO owned (id, doc) VALUES (1, '{"owner": 7, "name": "a"}'), (2, '{"owner": 8, "price": 1.5}');
= rows 2
INSERT INTO owned (id, doc) VALUES (3, '{"owner": 7}');
= error 1062 23000: Duplicate entry '7' for key 'owned.owner'
INSERT INTO owned (id, doc) VALUES (3, '{"owner": 0}');
= error 3819 HY000: Check constraint 'owned_chk_1' is violated.
SELECT id, price FROM owned WHERE JSON_VALUE(doc, '$.owner' RETURNING UNSIGNED) = 8;
= id | price
= 2 | 1.50
SELECT id, price FROM owned WHERE JSON_VALUE(doc, '$.name' RETURNING CHAR(9)) = 'a';
= id | price
= 1 | 0.00
