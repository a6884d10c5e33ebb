# Spatial analysis is refused by name.
CREATE TABLE t (id INT PRIMARY KEY);
= rows 0
SELECT ST_Distance(POINT(0, 0), POINT(3, 4));
differs: spatial analysis is not supported
= error 1235 42000: This version of PolarJ doesn't yet support 'spatial analysis: ST_DISTANCE'
SELECT * FROM t WHERE MBRContains(POINT(0, 0), POINT(id, 0));
differs: spatial analysis is not supported
= error 1235 42000: This version of PolarJ doesn't yet support 'spatial analysis: MBRCONTAINS'
SELECT ST_AsText(ST_GeomFromText('POINT(1 2)', 4269));
differs: this spatial reference system is not supported
= error 1235 42000: This version of PolarJ doesn't yet support 'coordinates in SRID 4269'
