# Other spellings of types and their character sets.
CREATE TABLE t0 (a LONG BYTE, b LONG VARCHAR, c LONG CHAR VARYING, d LONG VARBINARY, e LONG CHARACTER SET latin1, f CHAR(3) BYTE, g VARCHAR(4) BYTE);
= rows 0
SHOW CREATE TABLE t0;
= Table | Create Table
= t0 | CREATE TABLE `t0` (\n  `a` mediumblob,\n  `b` mediumtext,\n  `c` mediumtext,\n  `d` mediumblob,\n  `e` mediumtext CHARACTER SET latin1 COLLATE latin1_swedish_ci,\n  `f` binary(3) DEFAULT NULL,\n  `g` varbinary(4) DEFAULT NULL\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci
CREATE TABLE t1 (h TEXT BYTE, i TINYTEXT ASCII, j CHAR(2) UNICODE, k CHAR(2) ASCII BINARY, l CHAR(2) BINARY ASCII, m CHAR(2) BINARY UNICODE, n ENUM('a') BYTE);
= rows 0
= warning 1287: 'ASCII' is deprecated and will be removed in a future release. Please use CHARACTER SET charset_name instead
= warning 1287: 'UNICODE' is deprecated and will be removed in a future release. Please use CHARACTER SET charset_name instead
= warning 1287: 'ASCII' is deprecated and will be removed in a future release. Please use CHARACTER SET charset_name instead
= warning 1287: 'BINARY as attribute of a type' is deprecated and will be removed in a future release. Please use a CHARACTER SET clause with _bin collation instead
= warning 1287: 'BINARY as attribute of a type' is deprecated and will be removed in a future release. Please use a CHARACTER SET clause with _bin collation instead
= warning 1287: 'ASCII' is deprecated and will be removed in a future release. Please use CHARACTER SET charset_name instead
= warning 1287: 'BINARY as attribute of a type' is deprecated and will be removed in a future release. Please use a CHARACTER SET clause with _bin collation instead
= warning 1287: 'UNICODE' is deprecated and will be removed in a future release. Please use CHARACTER SET charset_name instead
SHOW CREATE TABLE t1;
= Table | Create Table
= t1 | CREATE TABLE `t1` (\n  `h` blob,\n  `i` tinytext CHARACTER SET latin1 COLLATE latin1_swedish_ci,\n  `j` char(2) CHARACTER SET ucs2 COLLATE ucs2_general_ci DEFAULT NULL,\n  `k` char(2) CHARACTER SET latin1 COLLATE latin1_bin DEFAULT NULL,\n  `l` char(2) CHARACTER SET latin1 COLLATE latin1_bin DEFAULT NULL,\n  `m` char(2) CHARACTER SET ucs2 COLLATE ucs2_bin DEFAULT NULL,\n  `n` enum('a') CHARACTER SET binary COLLATE binary DEFAULT NULL\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci
CREATE TABLE t2 (o SET('a') ASCII, p LONG BINARY, q NCHAR VARCHAR(3), r NATIONAL VARCHARACTER(3), s NCHAR VARCHARACTER(3), t LONG VARCHARACTER, u LONG CHARACTER VARYING);
= rows 0
= warning 1287: 'ASCII' is deprecated and will be removed in a future release. Please use CHARACTER SET charset_name instead
= warning 1287: 'BINARY as attribute of a type' is deprecated and will be removed in a future release. Please use a CHARACTER SET clause with _bin collation instead
= warning 3720: NATIONAL/NCHAR/NVARCHAR implies the character set UTF8MB3, which will be replaced by UTF8MB4 in a future release. Please consider using CHAR(x) CHARACTER SET UTF8MB4 in order to be unambiguous.
= warning 3720: NATIONAL/NCHAR/NVARCHAR implies the character set UTF8MB3, which will be replaced by UTF8MB4 in a future release. Please consider using CHAR(x) CHARACTER SET UTF8MB4 in order to be unambiguous.
= warning 3720: NATIONAL/NCHAR/NVARCHAR implies the character set UTF8MB3, which will be replaced by UTF8MB4 in a future release. Please consider using CHAR(x) CHARACTER SET UTF8MB4 in order to be unambiguous.
SHOW CREATE TABLE t2;
= Table | Create Table
= t2 | CREATE TABLE `t2` (\n  `o` set('a') CHARACTER SET latin1 COLLATE latin1_swedish_ci DEFAULT NULL,\n  `p` mediumtext CHARACTER SET utf8mb4 COLLATE utf8mb4_bin,\n  `q` varchar(3) CHARACTER SET utf8mb3 COLLATE utf8mb3_general_ci DEFAULT NULL,\n  `r` varchar(3) CHARACTER SET utf8mb3 COLLATE utf8mb3_general_ci DEFAULT NULL,\n  `s` varchar(3) CHARACTER SET utf8mb3 COLLATE utf8mb3_general_ci DEFAULT NULL,\n  `t` mediumtext,\n  `u` mediumtext\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci
CREATE TABLE t3 (v CHAR(2) CHAR SET latin1, w CHAR(2) CHARSET BINARY, x MEDIUMTEXT BYTE, y TEXT(100) BYTE, z NCHAR(2) BINARY, aa FLOAT8 PRECISION, ab VARCHAR(3) BINARY CHARSET latin1);
= rows 0
= warning 1287: 'BINARY as attribute of a type' is deprecated and will be removed in a future release. Please use a CHARACTER SET clause with _bin collation instead
= warning 3720: NATIONAL/NCHAR/NVARCHAR implies the character set UTF8MB3, which will be replaced by UTF8MB4 in a future release. Please consider using CHAR(x) CHARACTER SET UTF8MB4 in order to be unambiguous.
= warning 1287: 'BINARY as attribute of a type' is deprecated and will be removed in a future release. Please use a CHARACTER SET clause with _bin collation instead
SHOW CREATE TABLE t3;
= Table | Create Table
= t3 | CREATE TABLE `t3` (\n  `v` char(2) CHARACTER SET latin1 COLLATE latin1_swedish_ci DEFAULT NULL,\n  `w` binary(2) DEFAULT NULL,\n  `x` mediumblob,\n  `y` tinyblob,\n  `z` char(2) CHARACTER SET utf8mb3 COLLATE utf8mb3_bin DEFAULT NULL,\n  `aa` double DEFAULT NULL,\n  `ab` varchar(3) CHARACTER SET latin1 COLLATE latin1_bin DEFAULT NULL\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci
CREATE TABLE t4 (ac LONG ASCII, ad SQL_TSI_YEAR, ae YEAR(4) UNSIGNED, af CHARACTER(2) BYTE, ag LONG UNICODE, ah INT1 SIGNED ZEROFILL, ai REAL(5,2));
= rows 0
= warning 1287: 'ASCII' is deprecated and will be removed in a future release. Please use CHARACTER SET charset_name instead
= warning 1287: 'YEAR(4)' is deprecated and will be removed in a future release. Please use YEAR instead
= warning 1681: UNSIGNED for the YEAR data type is deprecated and support for it will be removed in a future release.
= warning 1287: 'UNICODE' is deprecated and will be removed in a future release. Please use CHARACTER SET charset_name instead
= warning 1681: The ZEROFILL attribute is deprecated and will be removed in a future release. Use the LPAD function to zero-pad numbers, or store the formatted numbers in a CHAR column.
= warning 1681: Specifying number of digits for floating point data types is deprecated and will be removed in a future release.
SHOW CREATE TABLE t4;
= Table | Create Table
= t4 | CREATE TABLE `t4` (\n  `ac` mediumtext CHARACTER SET latin1 COLLATE latin1_swedish_ci,\n  `ad` year DEFAULT NULL,\n  `ae` year DEFAULT NULL,\n  `af` binary(2) DEFAULT NULL,\n  `ag` mediumtext CHARACTER SET ucs2 COLLATE ucs2_general_ci,\n  `ah` tinyint(3) unsigned zerofill DEFAULT NULL,\n  `ai` double(5,2) DEFAULT NULL\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci
CREATE TABLE t5 (aj DOUBLE PRECISION(5,2), ak FLOAT4(30), al DEC, am CHAR BYTE,AN LONGTEXT BYTE, ao NCHAR VARYING(2));
= rows 0
= warning 1681: Specifying number of digits for floating point data types is deprecated and will be removed in a future release.
= warning 3720: NATIONAL/NCHAR/NVARCHAR implies the character set UTF8MB3, which will be replaced by UTF8MB4 in a future release. Please consider using CHAR(x) CHARACTER SET UTF8MB4 in order to be unambiguous.
SHOW CREATE TABLE t5;
= Table | Create Table
= t5 | CREATE TABLE `t5` (\n  `aj` double(5,2) DEFAULT NULL,\n  `ak` double DEFAULT NULL,\n  `al` decimal(10,0) DEFAULT NULL,\n  `am` binary(1) DEFAULT NULL,\n  `AN` longblob,\n  `ao` varchar(2) CHARACTER SET utf8mb3 COLLATE utf8mb3_general_ci DEFAULT NULL\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci
SELECT HEX(CAST('a' AS CHAR(3) BYTE)) AS a, CHARSET(CAST('a' AS CHAR BYTE)) AS b, CHARSET(CAST('a' AS CHAR ASCII)) AS c, CHARSET(CAST('a' AS CHAR(2) UNICODE)) AS d;
= a | b | c | d
= 610000 | binary | latin1 | ucs2
= warning 1287: 'ASCII' is deprecated and will be removed in a future release. Please use CHARACTER SET charset_name instead
= warning 1287: 'UNICODE' is deprecated and will be removed in a future release. Please use CHARACTER SET charset_name instead
SELECT COLLATION(CAST('a' AS CHAR BINARY ASCII)) AS a, COLLATION(CAST('a' AS CHAR CHARSET latin1 BINARY)) AS b, CAST(2020 AS SQL_TSI_YEAR) AS c;
= a | b | c
= latin1_bin | latin1_bin | 2020
= warning 1287: 'BINARY as attribute of a type' is deprecated and will be removed in a future release. Please use a CHARACTER SET clause with _bin collation instead
= warning 1287: 'ASCII' is deprecated and will be removed in a future release. Please use CHARACTER SET charset_name instead
= warning 1287: 'BINARY as attribute of a type' is deprecated and will be removed in a future release. Please use a CHARACTER SET clause with _bin collation instead
SELECT CHARSET(a) AS a, CHARSET(b) AS b FROM JSON_TABLE('["x"]', '$[*]' COLUMNS (a LONG BYTE PATH '$', b CHAR(2) ASCII PATH '$')) j;
= a | b
= binary | latin1
= warning 1287: 'ASCII' is deprecated and will be removed in a future release. Please use CHARACTER SET charset_name instead
CREATE FUNCTION f(x VARCHAR(3) BYTE) RETURNS LONG BYTE DETERMINISTIC RETURN CONCAT(x, x);
= rows 0
SELECT HEX(f('a')) AS a, CHARSET(f('a')) AS b;
= a | b
= 6161 | binary
CREATE TABLE names (byte INT, ascii INT, unicode TEXT);
= rows 0
ALTER TABLE names MODIFY unicode TEXT BYTE AFTER byte;
= rows 0
SHOW CREATE TABLE names;
= Table | Create Table
= names | CREATE TABLE `names` (\n  `byte` int DEFAULT NULL,\n  `unicode` blob,\n  `ascii` int DEFAULT NULL\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci
CREATE TABLE wrong (a CHAR(2) BYTE COLLATE latin1_bin);
= error 1253 42000: COLLATION 'latin1_bin' is not valid for CHARACTER SET 'binary'
