# Geometry columns and conversions.
CREATE TABLE g (id INT PRIMARY KEY, a GEOMETRY /*!80003 SRID 0 */ NOT NULL, p POINT, c GEOMETRYCOLLECTION, q POINT SRID 4326, SPATIAL KEY (a), KEY (id));
= rows 0
SHOW CREATE TABLE g;
= Table | Create Table
= g | CREATE TABLE `g` (\n  `id` int NOT NULL,\n  `a` geometry NOT NULL /*!80003 SRID 0 */,\n  `p` point DEFAULT NULL,\n  `c` geomcollection DEFAULT NULL,\n  `q` point /*!80003 SRID 4326 */ DEFAULT NULL,\n  PRIMARY KEY (`id`),\n  SPATIAL KEY `a` (`a`),\n  KEY `id` (`id`)\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci
SELECT column_name c, data_type t, character_maximum_length l, srs_id s FROM information_schema.columns WHERE table_schema = DATABASE() ORDER BY 1;
= c | t | l | s
= a | geometry | NULL | 0
= c | geomcollection | NULL | NULL
= id | int | NULL | NULL
= p | point | NULL | NULL
= q | point | NULL | 4326
INSERT INTO g VALUES (1, 0x000000000101000000000000000000F03F0000000000000040, POINT(3, 4.5), ST_GeomFromText('MULTIPOINT(1 1)'), ST_PointFromText('POINT(52.5 13.4)', 4326));
= rows 1
SELECT ST_AsText(a) a, ST_X(p) x, ST_Y(p) y, ST_GeometryType(c) t, HEX(q), HEX(ST_AsBinary(q)) b FROM g;
= a | x | y | t | HEX(q) | b
= POINT(1 2) | 3 | 4.5 | MULTIPOINT | E61000000101000000CDCCCCCCCCCC2A400000000000404A40 | 01010000000000000000404A40CDCCCCCCCCCC2A40
SELECT ST_SRID(q) s, ST_X(q) x, ST_Latitude(q) lat, ST_Longitude(q) lon, ST_AsText(q, 'axis-order=long-lat') t FROM g;
= s | x | lat | lon | t
= 4326 | 52.5 | 52.5 | 13.4 | POINT(13.4 52.5)
SELECT id FROM g WHERE a = POINT(1, 2);
= id
= 1
UPDATE g SET a = p, q = ST_SRID(p, 4326);
= rows 1
CREATE TABLE h SELECT id, p, COALESCE(a, p) e FROM g;
= rows 1
SELECT ST_AsText(e) e FROM h;
= e
= POINT(3 4.5)
CHECK TABLE g;
= Table | Op | Msg_type | Msg_text
= geometry_values.g | check | status | OK
SELECT ST_AsText(ST_GeomFromWKB(ST_AsBinary(ST_GeomFromText('point(-0.1234567890123456 1e30)')))) t;
= t
= POINT(-0.1234567890123456 1e30)
SELECT ST_AsText(ST_GeomFromWKB(ST_AsBinary(ST_GeomFromText('LINESTRING(0 0, 1e-20 1)')))) t;
= t
= LINESTRING(0 0,1e-20 1)
SELECT ST_AsText(ST_GeomFromWKB(ST_AsBinary(ST_GeomFromText('POLYGON((0 0,9 0,9 9,0 0),(5 1,6 1,6 2,5 1))')))) t;
= t
= POLYGON((0 0,9 0,9 9,0 0),(5 1,6 1,6 2,5 1))
SELECT ST_AsText(ST_GeomFromWKB(ST_AsBinary(ST_GeomFromText('MULTIPOINT(1 1,2 2)')))) t;
= t
= MULTIPOINT((1 1),(2 2))
SELECT ST_AsText(ST_GeomFromWKB(ST_AsBinary(ST_GeomFromText('MULTIPOINT((1 1),(2 2))')))) t;
= t
= MULTIPOINT((1 1),(2 2))
SELECT ST_AsText(ST_GeomFromWKB(ST_AsBinary(ST_GeomFromText('MULTILINESTRING((0 0,1 1),(2 2,3 3))')))) t;
= t
= MULTILINESTRING((0 0,1 1),(2 2,3 3))
SELECT ST_AsText(ST_GeomFromWKB(ST_AsBinary(ST_GeomFromText('MULTIPOLYGON(((0 0,1 0,1 1,0 0)))')))) t;
= t
= MULTIPOLYGON(((0 0,1 0,1 1,0 0)))
SELECT ST_AsText(ST_GeomFromWKB(ST_AsBinary(ST_GeomFromText('GEOMETRYCOLLECTION(POINT(1 1),GEOMETRYCOLLECTION())')))) t;
= t
= GEOMETRYCOLLECTION(POINT(1 1),GEOMETRYCOLLECTION EMPTY)
SELECT ST_AsText(ST_GeomFromWKB(ST_AsBinary(ST_GeomFromText('GEOMETRYCOLLECTION EMPTY')))) t;
= t
= GEOMETRYCOLLECTION EMPTY
SELECT ST_AsText(ST_GeomFromWKB(ST_AsBinary(ST_GeomFromText('x')))) t;
= error 3037 22023: Invalid GIS data provided to function st_geomfromtext.
SELECT ST_AsText(ST_GeomFromWKB(ST_AsBinary(ST_GeomFromText('POINT(1 2) x')))) t;
= error 3037 22023: Invalid GIS data provided to function st_geomfromtext.
SELECT ST_AsText(ST_GeomFromWKB(ST_AsBinary(ST_GeomFromText('POINT(1 2 3)')))) t;
= error 3037 22023: Invalid GIS data provided to function st_geomfromtext.
SELECT ST_AsText(ST_GeomFromWKB(ST_AsBinary(ST_GeomFromText('POINT Z(1 2 3)')))) t;
= error 3037 22023: Invalid GIS data provided to function st_geomfromtext.
SELECT ST_AsText(ST_GeomFromWKB(ST_AsBinary(ST_GeomFromText('POINT(1 2,3 4)')))) t;
= error 3037 22023: Invalid GIS data provided to function st_geomfromtext.
SELECT ST_AsText(ST_GeomFromWKB(ST_AsBinary(ST_GeomFromText('POINT EMPTY')))) t;
= error 3037 22023: Invalid GIS data provided to function st_geomfromtext.
SELECT ST_AsText(ST_GeomFromWKB(ST_AsBinary(ST_GeomFromText('POINT(NaN 1)')))) t;
= error 3037 22023: Invalid GIS data provided to function st_geomfromtext.
SELECT ST_AsText(ST_GeomFromWKB(ST_AsBinary(ST_GeomFromText('LINESTRING(1 1)')))) t;
= error 3037 22023: Invalid GIS data provided to function st_geomfromtext.
SELECT ST_AsText(ST_GeomFromWKB(ST_AsBinary(ST_GeomFromText('POLYGON((0 0,1 0,1 1,0 1))')))) t;
= error 3037 22023: Invalid GIS data provided to function st_geomfromtext.
SELECT ST_AsText(NULL) v;
= v
= NULL
SELECT ST_AsText('x') v;
= error 3037 22023: Invalid GIS data provided to function st_astext.
SELECT ST_AsText(ST_GeomFromWKB(0x00000000013FF00000000000004000000000000000)) v;
= v
= POINT(1 2)
SELECT ST_GeomFromWKB(0x0102000000FFFFFF7F) v;
= error 3037 22023: Invalid GIS data provided to function st_geomfromwkb.
SELECT ST_GeomFromText('POINT(100 2)', 4326) v;
= error 3617 22S03: Latitude 100.000000 is out of range in function st_geomfromtext. It must be within [-90.000000, 90.000000].
SELECT ST_GeomFromText('POINT(1 2)', -1) v;
= error 1690 22003: SRID value is out of range in 'st_geomfromtext'
SELECT ST_PointFromText('LINESTRING(1 2,3 4)') v;
= error 3516 22S01: WKT value is a geometry of unexpected type LINESTRING in st_pointfromtext.
SELECT ST_Latitude(POINT(1, 2)) v;
= error 3726 22S00: Function st_latitude is only defined for geographic spatial reference systems, but one of its arguments is in SRID 0, which is not geographic.
UPDATE g SET a = 'x';
= error 1416 22003: Cannot get geometry object from data you send to the GEOMETRY field
UPDATE g SET a = q;
= error 3643 HY000: The SRID of the geometry does not match the SRID of the column 'a'. The SRID of the geometry is 4326, but the SRID of the column is 0. Consider changing the SRID of the geometry or the SRID property of the column.
UPDATE g SET p = c;
= error 1416 22003: Cannot get geometry object from data you send to the GEOMETRY field
ALTER TABLE g ADD SPATIAL (p);
= error 1252 42000: All parts of a SPATIAL index must be NOT NULL
ALTER TABLE g ADD SPATIAL (id);
= error 1687 42000: A SPATIAL index may only contain a geometrical type column
ALTER TABLE g ADD SPATIAL (a, p);
= error 1070 42000: Too many key parts specified; max 1 parts allowed
ALTER TABLE g ADD UNIQUE (a);
= error 3728 HY000: Spatial indexes can't be primary or unique indexes.
ALTER TABLE g ADD z INT SRID 0;
= error 1221 HY000: Incorrect usage of SRID and non-geometry column
ALTER TABLE g MODIFY p POINT SRID 4326;
= error 3643 HY000: The SRID of the geometry does not match the SRID of the column 'p'. The SRID of the geometry is 0, but the SRID of the column is 4326. Consider changing the SRID of the geometry or the SRID property of the column.
ALTER TABLE g MODIFY p POLYGON;
= error 1416 22003: Cannot get geometry object from data you send to the GEOMETRY field
ALTER TABLE g ADD r POINT NOT NULL;
= error 1138 22004: Invalid use of NULL value
DELETE FROM g;
= rows 1
ALTER TABLE g ADD r POINT NOT NULL;
= rows 0
