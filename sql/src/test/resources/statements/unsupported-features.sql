# Partitions and spatial analysis are refused by name.
CREATE TABLE t (id INT PRIMARY KEY);
= rows 0
CREATE TABLE p (id INT) PARTITION BY HASH (id) PARTITIONS 2;
differs: partitions are not supported
= error 1235 42000: This version of PolarJ doesn't yet support 'partitions'
CREATE TABLE q (id INT) ENGINE = InnoDB /*!50100 PARTITION BY RANGE (id) (PARTITION a VALUES LESS THAN (5)) */;
differs: partitions are not supported
= error 1235 42000: This version of PolarJ doesn't yet support 'partitions'
ALTER TABLE t PARTITION BY KEY ();
differs: partitions are not supported
= error 1235 42000: This version of PolarJ doesn't yet support 'partitions'
ALTER TABLE t ADD PARTITION PARTITIONS 1;
differs: partitions are not supported
= error 1235 42000: This version of PolarJ doesn't yet support 'partitions'
ALTER TABLE t TRUNCATE PARTITION p0;
differs: partitions are not supported
= error 1235 42000: This version of PolarJ doesn't yet support 'partitions'
ALTER TABLE t REORGANIZE PARTITION p0 INTO (PARTITION p0);
differs: partitions are not supported
= error 1235 42000: This version of PolarJ doesn't yet support 'partitions'
SELECT * FROM t PARTITION (p0);
differs: partitions are not supported
= error 1235 42000: This version of PolarJ doesn't yet support 'partitions'
INSERT INTO t PARTITION (p0) VALUES (1);
differs: partitions are not supported
= error 1235 42000: This version of PolarJ doesn't yet support 'partitions'
DELETE FROM t PARTITION (p0);
differs: partitions are not supported
= error 1235 42000: This version of PolarJ doesn't yet support 'partitions'
ALTER TABLE t REMOVE PARTITIONING;
differs: partitions are not supported
= error 1235 42000: This version of PolarJ doesn't yet support 'partitions'
SELECT ST_Distance(POINT(0, 0), POINT(3, 4));
differs: spatial analysis is not supported
= error 1235 42000: This version of PolarJ doesn't yet support 'spatial analysis: ST_DISTANCE'
SELECT * FROM t WHERE MBRContains(POINT(0, 0), POINT(id, 0));
differs: spatial analysis is not supported
= error 1235 42000: This version of PolarJ doesn't yet support 'spatial analysis: MBRCONTAINS'
SELECT ST_AsText(ST_GeomFromText('POINT(1 2)', 4269));
differs: this spatial reference system is not supported
= error 1235 42000: This version of PolarJ doesn't yet support 'coordinates in SRID 4269'
