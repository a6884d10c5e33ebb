# SHOW CREATE quotes names by the session's ANSI_QUOTES and sql_quote_show_create.
SET sql_mode = DEFAULT;
= rows 0
CREATE TABLE p (id INT PRIMARY KEY);
= rows 0
CREATE TABLE c (a INT, `b"``` INT, CONSTRAINT fk FOREIGN KEY (a) REFERENCES p (id));
= rows 0
CREATE TABLE parts (a INT, b INT) PARTITION BY RANGE (a + b)
  (PARTITION p0 VALUES LESS THAN (5), PARTITION `p 1` VALUES LESS THAN MAXVALUE);
= rows 0
CREATE DEFINER = root@localhost VIEW v AS SELECT a + 1 AS x, `b"```, '`s`' AS s FROM c;
= rows 0
CREATE DEFINER = root@localhost PROCEDURE plain(a INT) SELECT 1;
= rows 0
SET sql_mode = 'ANSI_QUOTES';
= rows 0
CREATE DEFINER = root@localhost PROCEDURE ansi(a INT) SELECT 1;
= rows 0
SHOW CREATE TABLE c;
= Table | Create Table
= c | CREATE TABLE "c" (\n  "a" int DEFAULT NULL,\n  "b""`" int DEFAULT NULL,\n  KEY "fk" ("a"),\n  CONSTRAINT "fk" FOREIGN KEY ("a") REFERENCES "p" ("id")\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci
SHOW CREATE TABLE parts;
= Table | Create Table
= parts | CREATE TABLE "parts" (\n  "a" int DEFAULT NULL,\n  "b" int DEFAULT NULL\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci\n/*!50100 PARTITION BY RANGE (("a" + "b"))\n(PARTITION p0 VALUES LESS THAN (5) ENGINE = InnoDB,\n PARTITION "p 1" VALUES LESS THAN MAXVALUE ENGINE = InnoDB) */
SHOW CREATE VIEW v;
= View | Create View | character_set_client | collation_connection
= v | CREATE ALGORITHM=UNDEFINED DEFINER="root"@"localhost" SQL SECURITY DEFINER VIEW "v" AS select ("c"."a" + 1) AS "x","c"."b""`" AS "b""`",'`s`' AS "s" from "c" | utf8mb4 | utf8mb4_0900_ai_ci
SHOW CREATE PROCEDURE plain;
= Procedure | sql_mode | Create Procedure | character_set_client | collation_connection | Database Collation
= plain | ONLY_FULL_GROUP_BY,STRICT_TRANS_TABLES,NO_ZERO_IN_DATE,NO_ZERO_DATE,ERROR_FOR_DIVISION_BY_ZERO,NO_ENGINE_SUBSTITUTION | CREATE DEFINER=`root`@`localhost` PROCEDURE `plain`(a INT)\nSELECT 1 | utf8mb4 | utf8mb4_0900_ai_ci | utf8mb4_0900_ai_ci
SHOW CREATE PROCEDURE ansi;
= Procedure | sql_mode | Create Procedure | character_set_client | collation_connection | Database Collation
= ansi | ANSI_QUOTES | CREATE DEFINER="root"@"localhost" PROCEDURE "ansi"(a INT)\nSELECT 1 | utf8mb4 | utf8mb4_0900_ai_ci | utf8mb4_0900_ai_ci
CREATE USER quoted_names;
= rows 0
GRANT SELECT (a) ON c TO quoted_names;
= rows 0
SHOW GRANTS FOR quoted_names;
= Grants for quoted_names@%
= GRANT USAGE ON *.* TO "quoted_names"@"%"
= GRANT SELECT ("a") ON "quoted_names"."c" TO "quoted_names"@"%"
DROP USER quoted_names;
= rows 0
SET sql_mode = DEFAULT, sql_quote_show_create = 0;
= rows 0
SHOW CREATE TABLE c;
= Table | Create Table
= c | CREATE TABLE c (\n  a int DEFAULT NULL,\n  `b"``` int DEFAULT NULL,\n  KEY fk (a),\n  CONSTRAINT fk FOREIGN KEY (a) REFERENCES p (id)\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci
SHOW CREATE TABLE parts;
= Table | Create Table
= parts | CREATE TABLE parts (\n  a int DEFAULT NULL,\n  b int DEFAULT NULL\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci\n/*!50100 PARTITION BY RANGE ((a + b))\n(PARTITION p0 VALUES LESS THAN (5) ENGINE = InnoDB,\n PARTITION `p 1` VALUES LESS THAN MAXVALUE ENGINE = InnoDB) */
SHOW CREATE VIEW v;
= View | Create View | character_set_client | collation_connection
= v | CREATE ALGORITHM=UNDEFINED DEFINER=root@localhost SQL SECURITY DEFINER VIEW v AS select (c.a + 1) AS x,c.`b"``` AS `b"```,'`s`' AS s from c | utf8mb4 | utf8mb4_0900_ai_ci
