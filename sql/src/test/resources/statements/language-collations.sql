# The collations of languages.
CREATE TABLE w (s VARCHAR(9));
= rows 0
INSERT INTO w VALUES ('a'), ('aa'), ('ä'), ('ae'), ('å'), ('z'), ('ch'), ('Ch'), ('cz'), ('č'), ('hz'), ('i'), ('ı'), ('I'), ('ll'), ('lz'), ('ñ'), ('nz'), ('dzs'), ('dž'), ('ccs'), ('я'), ('中'), ('啊'), ('カー'), ('かあ');
= rows 26
SELECT GROUP_CONCAT(s ORDER BY s COLLATE utf8mb4_swedish_ci, BINARY s) o, COUNT(DISTINCT s COLLATE utf8mb4_swedish_ci) n FROM w;
= o | n
= a,aa,ae,č,ccs,Ch,ch,cz,dž,dzs,hz,I,i,ı,ll,lz,ñ,nz,z,å,ä,я,カー,かあ,中,啊 | 24
= warning 1287: 'BINARY expr' is deprecated and will be removed in a future release. Please use CAST instead
SELECT GROUP_CONCAT(s ORDER BY s COLLATE utf8mb4_czech_ci, BINARY s) o, COUNT(DISTINCT s COLLATE utf8mb4_czech_ci) n FROM w;
= o | n
= a,ä,å,aa,ae,ccs,cz,č,dzs,dž,hz,Ch,ch,I,i,ı,ll,lz,ñ,nz,z,я,カー,かあ,中,啊 | 22
= warning 1287: 'BINARY expr' is deprecated and will be removed in a future release. Please use CAST instead
SELECT GROUP_CONCAT(s ORDER BY s COLLATE utf8mb4_turkish_ci, BINARY s) o, COUNT(DISTINCT s COLLATE utf8mb4_turkish_ci) n FROM w;
= o | n
= a,ä,å,aa,ae,č,ccs,Ch,ch,cz,dž,dzs,hz,I,ı,i,ll,lz,ñ,nz,z,я,カー,かあ,中,啊 | 22
= warning 1287: 'BINARY expr' is deprecated and will be removed in a future release. Please use CAST instead
SELECT GROUP_CONCAT(s ORDER BY s COLLATE utf8mb4_spanish2_ci, BINARY s) o, COUNT(DISTINCT s COLLATE utf8mb4_spanish2_ci) n FROM w;
= o | n
= a,ä,å,aa,ae,č,ccs,cz,Ch,ch,dž,dzs,hz,I,i,ı,lz,ll,nz,ñ,z,я,カー,かあ,中,啊 | 22
= warning 1287: 'BINARY expr' is deprecated and will be removed in a future release. Please use CAST instead
SELECT GROUP_CONCAT(s ORDER BY s COLLATE utf8mb4_german2_ci, BINARY s) o, COUNT(DISTINCT s COLLATE utf8mb4_german2_ci) n FROM w;
= o | n
= a,å,aa,ae,ä,č,ccs,Ch,ch,cz,dž,dzs,hz,I,i,ı,ll,lz,ñ,nz,z,я,カー,かあ,中,啊 | 22
= warning 1287: 'BINARY expr' is deprecated and will be removed in a future release. Please use CAST instead
SELECT GROUP_CONCAT(s ORDER BY s COLLATE utf8mb4_da_0900_as_cs, BINARY s) o, COUNT(DISTINCT s COLLATE utf8mb4_da_0900_as_cs) n FROM w;
= o | n
= a,ae,č,ccs,Ch,ch,cz,dž,dzs,hz,I,i,ı,ll,lz,ñ,nz,z,ä,å,aa,я,カー,かあ,中,啊 | 26
= warning 1287: 'BINARY expr' is deprecated and will be removed in a future release. Please use CAST instead
SELECT GROUP_CONCAT(s ORDER BY s COLLATE utf8mb4_hu_0900_ai_ci, BINARY s) o, COUNT(DISTINCT s COLLATE utf8mb4_hu_0900_ai_ci) n FROM w;
= o | n
= a,ä,å,aa,ae,č,Ch,ch,cz,ccs,dž,dzs,hz,I,i,ı,ll,lz,ñ,nz,z,я,カー,かあ,中,啊 | 22
= warning 1287: 'BINARY expr' is deprecated and will be removed in a future release. Please use CAST instead
SELECT GROUP_CONCAT(s ORDER BY s COLLATE utf8mb4_hr_0900_as_cs, BINARY s) o, COUNT(DISTINCT s COLLATE utf8mb4_hr_0900_as_cs) n FROM w;
= o | n
= a,å,ä,aa,ae,ccs,ch,Ch,cz,č,dzs,dž,hz,i,I,ı,ll,lz,ñ,nz,z,я,カー,かあ,中,啊 | 26
= warning 1287: 'BINARY expr' is deprecated and will be removed in a future release. Please use CAST instead
SELECT GROUP_CONCAT(s ORDER BY s COLLATE utf8mb4_ru_0900_ai_ci, BINARY s) o, COUNT(DISTINCT s COLLATE utf8mb4_ru_0900_ai_ci) n FROM w;
= o | n
= я,a,ä,å,aa,ae,č,ccs,Ch,ch,cz,dž,dzs,hz,I,i,ı,ll,lz,ñ,nz,z,カー,かあ,中,啊 | 22
= warning 1287: 'BINARY expr' is deprecated and will be removed in a future release. Please use CAST instead
SELECT GROUP_CONCAT(s ORDER BY s COLLATE utf8mb4_zh_0900_as_cs, BINARY s) o, COUNT(DISTINCT s COLLATE utf8mb4_zh_0900_as_cs) n FROM w;
= o | n
= 啊,中,a,å,ä,aa,ae,č,ccs,ch,Ch,cz,dž,dzs,hz,i,I,ı,ll,lz,ñ,nz,z,я,カー,かあ | 26
= warning 1287: 'BINARY expr' is deprecated and will be removed in a future release. Please use CAST instead
SELECT GROUP_CONCAT(s ORDER BY s COLLATE utf8mb4_ja_0900_as_cs, BINARY s) o, COUNT(DISTINCT s COLLATE utf8mb4_ja_0900_as_cs) n FROM w;
= o | n
= a,å,ä,aa,ae,č,ccs,ch,Ch,cz,dž,dzs,hz,i,I,ı,ll,lz,ñ,nz,z,カー,かあ,中,啊,я | 26
= warning 1287: 'BINARY expr' is deprecated and will be removed in a future release. Please use CAST instead
SELECT GROUP_CONCAT(s ORDER BY s COLLATE utf8mb4_ja_0900_as_cs_ks, BINARY s) o, COUNT(DISTINCT s COLLATE utf8mb4_ja_0900_as_cs_ks) n FROM w;
= o | n
= a,å,ä,aa,ae,č,ccs,ch,Ch,cz,dž,dzs,hz,i,I,ı,ll,lz,ñ,nz,z,カー,かあ,中,啊,я | 26
= warning 1287: 'BINARY expr' is deprecated and will be removed in a future release. Please use CAST instead
CREATE TABLE t (s VARCHAR(9) COLLATE utf8mb3_czech_ci, UNIQUE KEY (s)) COLLATE utf8mb4_sv_0900_ai_ci;
= rows 0
= warning 3778: 'utf8mb3_czech_ci' is a collation of the deprecated character set UTF8MB3. Please consider using UTF8MB4 with an appropriate collation instead.
SHOW CREATE TABLE t;
= Table | Create Table
= t | CREATE TABLE `t` (\n  `s` varchar(9) CHARACTER SET utf8mb3 COLLATE utf8mb3_czech_ci DEFAULT NULL,\n  UNIQUE KEY `s` (`s`)\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_sv_0900_ai_ci
INSERT INTO t VALUES ('ch'), ('ci'), ('h');
= rows 3
INSERT INTO t VALUES ('CH');
= error 1062 23000: Duplicate entry 'CH' for key 't.s'
SELECT s FROM t WHERE s > 'd' ORDER BY s;
= s
= h
= ch
SELECT UPPER('i' COLLATE utf8mb4_turkish_ci) a, HEX(WEIGHT_STRING('ch' COLLATE utf8mb4_czech_ci)) b, 'ch' LIKE 'c_' COLLATE utf8mb4_czech_ci c;
= a | b | c
= İ | 0EE2 | 1
SELECT COUNT(*), SUM(ID), SUM(SORTLEN), SUM(PAD_ATTRIBUTE = 'NO PAD') FROM information_schema.COLLATIONS WHERE CHARACTER_SET_NAME LIKE 'utf8%';
= COUNT(*) | SUM(ID) | SUM(SORTLEN) | SUM(PAD_ATTRIBUTE = 'NO PAD')
= 117 | 29238 | 415 | 63
SELECT HEX(CONVERT('Œÿé' USING dec8)) a, CONVERT(CONVERT(0xD7A8 USING dec8) USING utf8mb4) b, CONVERT('å' USING dec8) > 'z' c, COLLATION(CONVERT('a' USING dec8)) d;
= a | b | c | d
= D7FDE9 | Œ¤ | 1 | dec8_swedish_ci
= warning 1287: 'dec8' is deprecated and will be removed in a future release. Please use utf8mb4 instead
= warning 1287: 'dec8' is deprecated and will be removed in a future release. Please use utf8mb4 instead
= warning 1287: 'dec8' is deprecated and will be removed in a future release. Please use utf8mb4 instead
= warning 1287: 'dec8' is deprecated and will be removed in a future release. Please use utf8mb4 instead
