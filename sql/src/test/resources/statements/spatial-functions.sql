# Each spatial function with its special cases and errors. RandomShapesTest covers the geometry.
SELECT ST_Distance(ST_GeomFromText('POINT(0 0)'),ST_GeomFromText('POINT(1 1)'),'foot') a;
= error 3882 SU001: The geometry passed to function st_distance is in SRID 0, which doesn't specify a length unit. Can't convert to 'foot'.
SELECT ST_Distance(ST_GeomFromText('POINT(0 0)', 4326, 'axis-order=long-lat'),ST_GeomFromText('POINT(1 1)', 4326, 'axis-order=long-lat'),'x') a;
= error 3902 SU001: There's no unit of measure named 'x'.
SELECT ST_Distance(ST_SRID(POINT(0,0),2263),ST_SRID(POINT(3,4),2263),'metre') a;
= a
= 1.5240030480060962
SELECT ST_Distance(ST_GeomFromText('POINT(0 0)', 4326, 'axis-order=long-lat'),ST_GeomFromText('POINT(1 1)')) a;
= error 3033 HY000: Binary geometry function st_distance given two geometries of different srids: 4326 and 0, which should have been identical.
SELECT ST_Distance(ST_GeomFromText('GEOMETRYCOLLECTION EMPTY'),POINT(1,1)) a;
= a
= NULL
SELECT ST_Distance(POINT(1e308,1e308),POINT(-1e308,-1e308)) a;
= error 3037 22023: Invalid GIS data provided to function st_distance.
SELECT ROUND(ST_Distance_Sphere(POINT(0,0),POINT(1,1)), 6) a,
    ROUND(ST_Distance_Sphere(ST_GeomFromText('POINT(0 0)', 4326, 'axis-order=long-lat'),ST_GeomFromText('POINT(1 1)', 4326, 'axis-order=long-lat')), 6) b,
    ROUND(ST_Distance_Sphere(POINT(0,0),POINT(90,0),1), 6) c,
    ROUND(ST_Distance_Sphere(ST_GeomFromText('MULTIPOINT(0 0,5 5)'),ST_GeomFromText('MULTIPOINT(4 4,8 8)')), 6) d;
= a | b | c | d
= 157249.035723 | 157249.597769 | 1.570796 | 157009.817617
SELECT ST_Distance_Sphere(POINT(0,0),POINT(1,1),0) a;
= error 3706 22003: Invalid radius provided to function st_distance_sphere: Radius must be greater than zero.
SELECT ST_Distance_Sphere(POINT(-180,0),POINT(1,1)) a;
= error 3616 22S02: Longitude -180.000000 is out of range in function st_distance_sphere. It must be within (-180.000000, 180.000000].
SELECT ST_Distance_Sphere(POINT(181,0),POINT(1,1)) a;
= error 3616 22S02: Longitude 181.000000 is out of range in function st_distance_sphere. It must be within (-180.000000, 180.000000].
SELECT ST_Distance_Sphere(POINT(0,91),POINT(1,1)) a;
= error 3617 22S03: Latitude 91.000000 is out of range in function st_distance_sphere. It must be within [-90.000000, 90.000000].
SELECT ST_Distance_Sphere(ST_GeomFromText('LINESTRING(0 0,1 1)'),POINT(1,1)) a;
= error 3704 22S00: st_distance_sphere(LINESTRING, POINT) has not been implemented for Cartesian spatial reference systems.
SELECT ST_Distance_Sphere(ST_GeomFromText('LINESTRING(0 0,1 1)', 4326, 'axis-order=long-lat'),ST_GeomFromText('POINT(1 1)', 4326, 'axis-order=long-lat')) a;
= error 3618 22S00: st_distance_sphere(LINESTRING, POINT) has not been implemented for geographic spatial reference systems.
SELECT ST_Distance_Sphere(ST_GeomFromText('GEOMETRYCOLLECTION EMPTY'),POINT(1,1)) a;
= error 3704 22S00: st_distance_sphere(GEOMCOLLECTION, POINT) has not been implemented for Cartesian spatial reference systems.
SELECT ST_Distance_Sphere(ST_GeomFromText('GEOMETRYCOLLECTION(POINT(0 0))'),POINT(1,1)) a;
= error 3704 22S00: st_distance_sphere(GEOMCOLLECTION, POINT) has not been implemented for Cartesian spatial reference systems.
SELECT ST_Distance_Sphere(ST_SRID(POINT(0,0),3857),ST_SRID(POINT(3,4),3857)) a;
= error 3705 22S00: st_distance_sphere(POINT, POINT) has not been implemented for projected spatial reference systems.
SELECT ST_AsText(ST_GeomFromText('POINT(-180 0)', 4326, 'axis-order=long-lat')) a;
= a
= POINT(0 -180)
SELECT ST_GeomFromText('POINT(181 0)', 4326, 'axis-order=long-lat') a;
= error 3616 22S02: Longitude 181.000000 is out of range in function st_geomfromtext. It must be within (-180.000000, 180.000000].
SELECT ST_GeomFromText('POINT(101 0)',4807) a;
= error 3617 22S03: Latitude 101.000000 is out of range in function st_geomfromtext. It must be within [-100.000000, 100.000000].
SELECT ST_GeomFromText('POINT(1 0)',9999999) a;
= error 3548 SR001: There's no spatial reference system with SRID 9999999.
SELECT ST_SRID(POINT(1,1),9999999) a;
= error 3548 SR001: There's no spatial reference system with SRID 9999999.
SELECT ST_AsText(0x7F969800010100000000000000000000000000000000000000) a,
    ST_SRID(0x7F969800010100000000000000000000000000000000000000) b;
= a | b
= POINT(0 0) | 9999999
= warning 3565: There's no spatial reference system with SRID 9999999. The axis order is unknown.
= warning 3519: There's no spatial reference system with SRID 9999999.
SELECT ST_X(0x7F969800010100000000000000000000000000000000000000) a;
= error 3548 SR001: There's no spatial reference system with SRID 9999999.
SELECT ST_Intersects(0x7F969800010100000000000000000000000000000000000000,0x7F969800010100000000000000000000000000000000000000) a;
= error 3548 SR001: There's no spatial reference system with SRID 9999999.
SELECT ST_Intersects(0xE610000001010000000000000000407F400000000000000000,ST_GeomFromText('POINT(1 1)', 4326, 'axis-order=long-lat')) a;
= error 3731 22S02: A parameter of function st_intersects contains a geometry with longitude 500.000000, which is out of range. It must be within (-180.000000, 180.000000].
SELECT ST_Intersects(0xE6100000010100000000000000000000000000000000407F40,ST_GeomFromText('POINT(1 1)', 4326, 'axis-order=long-lat')) a;
= error 3732 22S03: A parameter of function st_intersects contains a geometry with latitude 500.000000, which is out of range. It must be within [-90.000000, 90.000000].
SELECT ST_AsText(0xE6100000010100000000000000000000000000000000407F40) a;
= a
= POINT(500 0)
SELECT ST_Intersects('x',POINT(1,1)) a;
= error 3037 22023: Invalid GIS data provided to function st_intersects.
SELECT ST_Intersects(1,POINT(1,1)) a;
= error 3037 22023: Invalid GIS data provided to function st_intersects.
SELECT ST_GeomFromText('POINT(1 0)',0,'x') a;
= error 3560 22023: The string 'x' is not a valid key = value pair in function st_geomfromtext.
SELECT ST_GeomFromText('POINT(1 0)',0,'x=y') a;
= error 3558 22023: Invalid option key 'x' in function st_geomfromtext.
SELECT ST_GeomFromText('POINT(1 0)',0,'axis-order=y') a;
= error 3559 22023: Invalid value 'y' for option 'axis-order' in function 'st_geomfromtext'.
SELECT ST_GeomFromText('POINT(1 0)',0,'axis-order=lat-long,axis-order=lat-long') a;
= error 3564 22023: Duplicate option key 'axis-order' in funtion 'st_geomfromtext'.
SELECT ST_GeomFromText('POINT(1 0)',0,'axis-order=lat-long,') a;
= error 3562 22023: The options argument in function st_geomfromtext ends with the invalid character ','.
SELECT ST_GeomFromText('POINT(1 0)',0,',axis-order=lat-long') a;
= error 3561 22023: The options argument in function st_geomfromtext starts with the invalid character ','.
SELECT ST_AsText(ST_GeomFromText('POINT(1 0)',0,' Axis-Order = LAT-long ')) a;
= a
= POINT(1 0)
SELECT ST_Intersects(ST_GeomFromText('GEOMETRYCOLLECTION EMPTY'),POINT(1,1)) a,
    ST_Disjoint(ST_GeomFromText('GEOMETRYCOLLECTION EMPTY'),POINT(1,1)) b,
    ST_Equals(ST_GeomFromText('GEOMETRYCOLLECTION EMPTY'),POINT(1,1)) c,
    ST_Equals(ST_GeomFromText('GEOMETRYCOLLECTION EMPTY'),ST_GeomFromText('GEOMETRYCOLLECTION EMPTY')) d,
    MBREquals(ST_GeomFromText('GEOMETRYCOLLECTION EMPTY'),POINT(1,1)) e,
    MBREquals(ST_GeomFromText('GEOMETRYCOLLECTION EMPTY'),ST_GeomFromText('GEOMETRYCOLLECTION EMPTY')) f,
    MBRDisjoint(ST_GeomFromText('GEOMETRYCOLLECTION EMPTY'),POINT(1,1)) g,
    MBRCovers(POINT(1,1),ST_GeomFromText('GEOMETRYCOLLECTION EMPTY')) h;
= a | b | c | d | e | f | g | h
= NULL | NULL | 0 | 1 | 0 | 1 | NULL | NULL
SELECT ST_Touches(POINT(1,1),POINT(1,1)) a,
    ST_Crosses(POINT(1,1),POINT(1,1)) b,
    ST_Overlaps(POINT(1,1),POINT(1,1)) c,
    ST_Overlaps(POINT(1,1),ST_GeomFromText('LINESTRING(0 0,2 2)')) d,
    ST_Crosses(ST_GeomFromText('POLYGON((0 0,1 0,1 1,0 0))'),ST_GeomFromText('LINESTRING(0 0,2 2)')) e,
    ST_Crosses(ST_GeomFromText('LINESTRING(0 0,2 2)'),POINT(1,1)) f,
    MBRTouches(POINT(1,1),POINT(1,1)) g,
    MBROverlaps(POINT(1,1),POINT(1,1)) h,
    MBRWithin(POINT(1,1),POINT(1,1)) i,
    MBROverlaps(POINT(1,1),ST_GeomFromText('LINESTRING(0 0,2 2)')) j;
= a | b | c | d | e | f | g | h | i | j
= NULL | NULL | 0 | NULL | NULL | NULL | 0 | 0 | 1 | 0
SELECT MBRWithin(POINT(0,1),ST_GeomFromText('LINESTRING(0 0,2 2)')) a,
    MBRWithin(POINT(0,1),ST_GeomFromText('LINESTRING(0 0,0 2)')) b,
    MBRWithin(POINT(0,0),ST_GeomFromText('LINESTRING(0 0,0 2)')) c,
    MBROverlaps(ST_GeomFromText('LINESTRING(0 1,0 3)'),ST_GeomFromText('LINESTRING(0 0,0 2)')) d,
    MBROverlaps(ST_GeomFromText('LINESTRING(-1 1,1 1)'),ST_GeomFromText('LINESTRING(0 0,0 2)')) e,
    MBRTouches(ST_GeomFromText('LINESTRING(-1 1,1 1)'),ST_GeomFromText('LINESTRING(0 0,0 2)')) f,
    MBRTouches(ST_GeomFromText('LINESTRING(0 1,1 1)'),ST_GeomFromText('LINESTRING(0 0,0 2)')) g;
= a | b | c | d | e | f | g
= 0 | 1 | 0 | 1 | 1 | 0 | 1
SELECT MBRIntersects(ST_GeomFromText('POINT(0 50)', 4326, 'axis-order=long-lat'),ST_GeomFromText('LINESTRING(-60 45,60 45)', 4326, 'axis-order=long-lat')) a,
    MBRIntersects(ST_GeomFromText('POINT(180 0)', 4326, 'axis-order=long-lat'),ST_GeomFromText('MULTIPOINT(170 0,-170 0)', 4326, 'axis-order=long-lat')) b,
    MBRIntersects(ST_GeomFromText('POINT(0 89)', 4326, 'axis-order=long-lat'),ST_GeomFromText('POLYGON((0 80,120 80,-120 80,0 80))', 4326, 'axis-order=long-lat')) c,
    ST_Within(ST_GeomFromText('POINT(0 89)', 4326, 'axis-order=long-lat'),ST_GeomFromText('POLYGON((0 80,120 80,-120 80,0 80))', 4326, 'axis-order=long-lat')) d,
    ST_Within(ST_GeomFromText('POINT(0 89)', 4326, 'axis-order=long-lat'),ST_GeomFromText('POLYGON((0 80,-120 80,120 80,0 80))', 4326, 'axis-order=long-lat')) e,
    ST_Within(ST_GeomFromText('POINT(0 -89)', 4326, 'axis-order=long-lat'),ST_GeomFromText('POLYGON((0 -80,120 -80,-120 -80,0 -80))', 4326, 'axis-order=long-lat')) f,
    MBRIntersects(ST_GeomFromText('POINT(10 90)', 4326, 'axis-order=long-lat'),ST_GeomFromText('POINT(20 90)', 4326, 'axis-order=long-lat')) g,
    ST_Equals(ST_GeomFromText('POINT(10 90)', 4326, 'axis-order=long-lat'),ST_GeomFromText('POINT(20 90)', 4326, 'axis-order=long-lat')) h;
= a | b | c | d | e | f | g | h
= 1 | 1 | 1 | 1 | 1 | 1 | 0 | 0
SELECT ST_Area(ST_GeomFromText('POLYGON((0 0,2 2,2 0,0 2,0 0))')) a;
= a
= 0
SELECT ST_Area(POINT(1,1)) a;
= error 3516 22S01: POLYGON/MULTIPOLYGON value is a geometry of unexpected type POINT in st_area.
SELECT ST_Area(ST_GeomFromText('GEOMETRYCOLLECTION EMPTY')) a;
= error 3516 22S01: POLYGON/MULTIPOLYGON value is a geometry of unexpected type GEOMCOLLECTION in st_area.
SELECT ST_Length(POINT(1,1)) a,
    ST_Length(ST_GeomFromText('POLYGON((0 0,1 0,1 1,0 0))')) b,
    ST_Length(ST_GeomFromText('GEOMETRYCOLLECTION(LINESTRING(0 0,1 1))')) c;
= a | b | c
= NULL | NULL | NULL
SELECT ST_Length(ST_GeomFromText('LINESTRING(0 0,1 1)'),'foot') a;
= error 3882 SU001: The geometry passed to function st_length is in SRID 0, which doesn't specify a length unit. Can't convert to 'foot'.
SELECT ST_Envelope(ST_GeomFromText('POINT(1 1)', 4326, 'axis-order=long-lat')) a;
= error 3618 22S00: st_envelope(POINT) has not been implemented for geographic spatial reference systems.
SELECT ST_AsText(ST_Envelope(POINT(1,1))) a,
    ST_AsText(ST_Envelope(ST_GeomFromText('LINESTRING(0 3,0 1)'))) b,
    ST_AsText(ST_Envelope(ST_GeomFromText('LINESTRING(0 3,1 1)'))) c,
    ST_AsText(ST_Envelope(ST_GeomFromText('GEOMETRYCOLLECTION EMPTY'))) d;
= a | b | c | d
= POINT(1 1) | LINESTRING(0 1,0 3) | POLYGON((0 1,1 1,1 3,0 3,0 1)) | GEOMETRYCOLLECTION EMPTY
SELECT ST_AsText(ST_MakeEnvelope(POINT(3,1),POINT(1,2))) a,
    ST_AsText(ST_MakeEnvelope(POINT(3,1),POINT(1,1))) b,
    ST_AsText(ST_MakeEnvelope(POINT(1,1),POINT(1,1))) c;
= a | b | c
= POLYGON((1 1,3 1,3 2,1 2,1 1)) | LINESTRING(1 1,3 1) | POINT(1 1)
SELECT ST_MakeEnvelope(ST_GeomFromText('POINT(1 1)', 4326, 'axis-order=long-lat'),ST_GeomFromText('POINT(2 2)', 4326, 'axis-order=long-lat')) a;
= error 3618 22S00: st_makeenvelope(POINT, POINT) has not been implemented for geographic spatial reference systems.
SELECT ST_AsText(ST_MakeEnvelope(ST_SRID(POINT(0,0),3857),ST_SRID(POINT(3,4),3857))) a;
= a
= POLYGON((0 0,3 0,3 4,0 4,0 0))
SELECT ST_MakeEnvelope(ST_GeomFromText('LINESTRING(0 3,0 1)'),POINT(1,1)) a;
= error 1210 HY000: Incorrect arguments to st_makeenvelope
SELECT ST_Centroid(ST_GeomFromText('POINT(1 1)', 4326, 'axis-order=long-lat')) a;
= error 3618 22S00: st_centroid(POINT) has not been implemented for geographic spatial reference systems.
SELECT ST_ConvexHull(ST_GeomFromText('MULTIPOINT(1 1)', 4326, 'axis-order=long-lat')) a;
= error 3618 22S00: st_convexhull(MULTIPOINT) has not been implemented for geographic spatial reference systems.
SELECT ST_AsText(ST_Centroid(ST_GeomFromText('GEOMETRYCOLLECTION EMPTY'))) a,
    ST_AsText(ST_ConvexHull(ST_GeomFromText('GEOMETRYCOLLECTION EMPTY'))) b,
    ST_AsText(ST_ConvexHull(ST_GeomFromText('MULTIPOINT(3 3,1 1,2 2)'))) c,
    ST_AsText(ST_ConvexHull(ST_GeomFromText('MULTIPOINT(3 3,1 5,2 2,4 0,0 1)'))) d,
    ST_AsText(ST_ConvexHull(ST_GeomFromText('MULTIPOINT(3 3,3 3)'))) e;
= a | b | c | d | e
= NULL | NULL | LINESTRING(1 1,3 3) | POLYGON((0 1,4 0,3 3,1 5,0 1)) | POINT(3 3)
SELECT ST_AsText(ST_Buffer(POINT(0,0),1,ST_Buffer_Strategy('point_square'))) a,
    ST_AsText(ST_Buffer(POINT(0,0),0)) b,
    ST_AsText(ST_Buffer(ST_GeomFromText('GEOMETRYCOLLECTION EMPTY'),1)) c;
= a | b | c
= POLYGON((-1 -1,1 -1,1 1,-1 1,-1 -1)) | POINT(0 0) | GEOMETRYCOLLECTION EMPTY
SELECT ST_Buffer(POINT(0,0),-1) a;
= error 1210 HY000: Incorrect arguments to st_buffer
SELECT ST_Buffer(ST_GeomFromText('POINT(0 0)', 4326, 'axis-order=long-lat'),-1) a;
= error 1210 HY000: Incorrect arguments to st_buffer
SELECT ST_Buffer(ST_GeomFromText('POINT(0 0)', 4326, 'axis-order=long-lat'),1000,ST_Buffer_Strategy('point_square')) a;
= error 1210 HY000: Incorrect arguments to st_buffer
SELECT ST_Buffer(ST_GeomFromText('LINESTRING(0 0,1 1)', 4326, 'axis-order=long-lat'),1000) a;
= error 3618 22S00: st_buffer(LINESTRING) has not been implemented for geographic spatial reference systems.
SELECT ST_AsText(ST_Buffer(ST_GeomFromText('POLYGON((0 0,1 0,1 1,0 0))'),-5)) a;
= a
= GEOMETRYCOLLECTION EMPTY
SELECT ST_Buffer(ST_GeomFromText('LINESTRING(0 0,5 0,5 5)'),1,ST_Buffer_Strategy('point_square')) a;
= error 1210 HY000: Incorrect arguments to st_buffer
SELECT ST_Buffer(POINT(0,0),1,ST_Buffer_Strategy('end_flat')) a;
= error 1210 HY000: Incorrect arguments to st_buffer
SELECT ST_Buffer(ST_GeomFromText('POLYGON((0 0,1 0,1 1,0 0))'),1,ST_Buffer_Strategy('end_flat')) a;
= error 1210 HY000: Incorrect arguments to st_buffer
SELECT ST_Buffer(POINT(0,0),1,ST_Buffer_Strategy('point_square'),ST_Buffer_Strategy('point_square')) a;
= error 1210 HY000: Incorrect arguments to st_buffer
SELECT ST_Buffer(POINT(0,0),1,'x') a;
= error 1210 HY000: Incorrect arguments to st_buffer
SELECT HEX(ST_Buffer_Strategy('end_round',4)) a,
    HEX(ST_Buffer_Strategy('end_flat')) b,
    HEX(ST_Buffer_Strategy('join_round',4)) c,
    HEX(ST_Buffer_Strategy('JOIN_miter',4.5)) d,
    HEX(ST_Buffer_Strategy('point_square')) e;
= a | b | c | d | e
= 010000000000000000001040 | 020000000000000000000000 | 030000000000000000001040 | 040000000000000000001240 | 060000000000000000000000
SELECT ST_Buffer_Strategy('end_round') a;
= error 1210 HY000: Incorrect arguments to st_buffer_strategy
SELECT ST_Buffer_Strategy('end_flat',1) a;
= error 1210 HY000: Incorrect arguments to st_buffer_strategy
SELECT ST_Buffer_Strategy('end_round',0) a;
= error 1210 HY000: Incorrect arguments to st_buffer_strategy
SELECT ST_Buffer_Strategy('end_round',65537) a;
= error 3134 HY000: Parameter points_per_circle exceeds the maximum number of points in a geometry (65536) in function st_buffer_strategy.
SELECT ST_Buffer_Strategy('x') a;
= error 1210 HY000: Incorrect arguments to st_buffer_strategy
SELECT ST_AsText(ST_Intersection(POINT(1,1),POINT(2,2))) a,
    ST_AsText(ST_Union(POINT(1,1),POINT(1,1))) b,
    ST_AsText(ST_Union(POINT(5,1),ST_GeomFromText('LINESTRING(0 0,1 1)'))) c;
= a | b | c
= GEOMETRYCOLLECTION EMPTY | POINT(1 1) | GEOMETRYCOLLECTION(LINESTRING(0 0,1 1),POINT(5 1))
SELECT ST_AsText(ST_Union(ST_GeomFromText('POINT(1 1)', 4326, 'axis-order=long-lat'),ST_GeomFromText('POINT(2 2)', 4326, 'axis-order=long-lat'))) a,
    ST_AsText(ST_Intersection(ST_GeomFromText('POINT(1 1)', 4326, 'axis-order=long-lat'),ST_GeomFromText('POLYGON((0 0,3 0,3 5,0 0))', 4326, 'axis-order=long-lat'))) b,
    ST_AsText(ST_Union(ST_GeomFromText('GEOMETRYCOLLECTION EMPTY'),ST_GeomFromText('MULTIPOINT(1 1)'))) c,
    ST_AsText(ST_Difference(ST_GeomFromText('LINESTRING(0 0,1 1,2 2)'),ST_GeomFromText('LINESTRING(0 2,2 0)'))) d;
= a | b | c | d
= MULTIPOINT((1 1),(2 2)) | POINT(1 1) | POINT(1 1) | LINESTRING(0 0,1 1,2 2)
SELECT ST_Union(ST_GeomFromText('POLYGON((0 0,2 2,2 0,0 2,0 0))'),ST_GeomFromText('POLYGON((1 1,3 1,3 3,1 3,1 1))')) a;
= error 3037 22023: Invalid GIS data provided to function st_union.
SELECT ST_AsText(ST_Simplify(ST_GeomFromText('LINESTRING(0 0,0 1,1 1,1 2,2 2,2 3,3 3)'),0.5)) a,
    ST_AsText(ST_Simplify(ST_GeomFromText('POLYGON((0 0,1 0,1 1,0 0))'),5)) b,
    ST_AsText(ST_Simplify(ST_GeomFromText('GEOMETRYCOLLECTION EMPTY'),1)) c,
    ST_AsText(ST_Simplify(ST_GeomFromText('LINESTRING(0 0,1 1,0 0)'),5)) d,
    ST_AsText(ST_Simplify(ST_GeomFromText('POLYGON((0 0,5 0,9 0,9 9,0 9,0 0))'),1)) e,
    ST_AsText(ST_Simplify(ST_GeomFromText('MULTIPOINT(1 1,1 1)'),1)) f;
= a | b | c | d | e | f
= LINESTRING(0 0,0 1,1 1,2 3,3 3) | NULL | NULL | NULL | POLYGON((9 9,0 9,0 0,9 0,9 9)) | MULTIPOINT((1 1),(1 1))
SELECT ST_Simplify(POINT(1,1),0) a;
= error 1210 HY000: Incorrect arguments to st_simplify
SELECT ST_Simplify(ST_GeomFromText('LINESTRING(0 0,1 1)', 4326, 'axis-order=long-lat'),1) a;
= error 3618 22S00: st_simplify(LINESTRING, ...) has not been implemented for geographic spatial reference systems.
SELECT ST_IsValid(ST_GeomFromText('GEOMETRYCOLLECTION EMPTY')) a,
    ST_IsValid(ST_GeomFromText('LINESTRING(0 0,0 0)')) b,
    ST_IsValid(ST_GeomFromText('POLYGON((0 0,1 0,1 1,0 0))', 4326, 'axis-order=long-lat')) c,
    ST_AsText(ST_Validate(ST_GeomFromText('POLYGON((0 0,1 1,1 0,0 0))'))) d,
    ST_AsText(ST_Validate(ST_GeomFromText('LINESTRING(0 0,0 0)'))) e,
    ST_IsSimple(ST_GeomFromText('LINESTRING(0 0,1 1)', 4326, 'axis-order=long-lat')) f,
    ST_IsSimple(ST_GeomFromText('GEOMETRYCOLLECTION EMPTY')) g,
    ST_IsSimple(ST_GeomFromText('POLYGON((0 0,2 2,2 0,0 2,0 0))')) h,
    ST_IsSimple(ST_GeomFromText('LINESTRING(0 0,0 0,1 1)')) i;
= a | b | c | d | e | f | g | h | i
= 1 | 0 | 1 | POLYGON((0 0,1 1,1 0,0 0)) | NULL | 1 | 1 | 1 | 0
SELECT ST_IsValid('x') a;
= error 3037 22023: Invalid GIS data provided to function st_isvalid.
SELECT ST_Validate('x') a;
= error 3037 22023: Invalid GIS data provided to function st_validate.
SELECT ST_Dimension(ST_GeomFromText('GEOMETRYCOLLECTION EMPTY')) a,
    ST_IsEmpty(ST_GeomFromText('GEOMETRYCOLLECTION EMPTY')) b,
    ST_IsEmpty(ST_GeomFromText('GEOMETRYCOLLECTION(GEOMETRYCOLLECTION EMPTY)')) c,
    ST_NumGeometries(ST_GeomFromText('GEOMETRYCOLLECTION EMPTY')) d,
    ST_NumGeometries(POINT(1,1)) e,
    ST_NumPoints(POINT(1,1)) f,
    ST_IsClosed(POINT(1,1)) g,
    ST_IsClosed(ST_GeomFromText('POLYGON((0 0,1 1,1 0,0 0))')) h,
    ST_AsText(ST_StartPoint(POINT(1,1))) i,
    ST_AsText(ST_PointN(ST_GeomFromText('LINESTRING(0 0,1 1)'),3)) j,
    ST_AsText(ST_GeometryN(POINT(1,1),1)) k,
    ST_AsText(ST_ExteriorRing(POINT(1,1))) l,
    ST_NumInteriorRings(POINT(1,1)) m,
    ST_Dimension(ST_GeomFromText('GEOMETRYCOLLECTION(POINT(1 1),GEOMETRYCOLLECTION EMPTY)')) n;
= a | b | c | d | e | f | g | h | i | j | k | l | m | n
= NULL | 1 | 1 | 0 | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
SELECT ST_AsText(ST_X(ST_GeomFromText('POINT(1 2)', 4326, 'axis-order=long-lat'),5)) a,
    ST_AsText(ST_Y(POINT(1,2),5)) b,
    ST_AsText(ST_Latitude(ST_GeomFromText('POINT(1 2)', 4326, 'axis-order=long-lat'),5)) c;
= a | b | c
= POINT(5 1) | POINT(1 5) | POINT(5 1)
SELECT ST_X(ST_GeomFromText('POINT(1 2)', 4326, 'axis-order=long-lat'),95) a;
= error 3617 22S03: Latitude 95.000000 is out of range in function st_x. It must be within [-90.000000, 90.000000].
SELECT ST_Longitude(ST_GeomFromText('POINT(1 2)', 4326, 'axis-order=long-lat'),195) a;
= error 3616 22S02: Longitude 195.000000 is out of range in function st_longitude. It must be within (-180.000000, 180.000000].
SELECT ST_X(ST_GeomFromText('LINESTRING(0 0,1 1)')) a;
= error 3516 22S01: POINT value is a geometry of unexpected type LINESTRING in st_x.
SELECT LineString(POINT(1,1)) a;
= error 3037 22023: Invalid GIS data provided to function linestring.
SELECT LineString(POINT(1,1),ST_GeomFromText('LINESTRING(0 0,1 1)')) a;
= error 1210 HY000: Incorrect arguments to linestring
SELECT LineString(1,2) a;
= error 1367 22007: Illegal non geometric '1' value found during parsing
SELECT ST_AsText(LineString(ST_GeomFromText('POINT(1 2)', 4326, 'axis-order=long-lat'),ST_GeomFromText('POINT(3 4)', 4326, 'axis-order=long-lat'))) a;
= a
= LINESTRING(1 2,3 4)
SELECT Polygon(ST_GeomFromText('LINESTRING(0 0,1 1)')) a;
= error 3037 22023: Invalid GIS data provided to function polygon.
SELECT Polygon(ST_GeomFromText('LINESTRING(0 0,1 1,2 0,3 3)')) a;
= error 3037 22023: Invalid GIS data provided to function polygon.
SELECT MultiPoint(ST_GeomFromText('LINESTRING(0 0,1 1)')) a;
= error 1210 HY000: Incorrect arguments to multipoint
SELECT ST_AsText(GeomCollection()) a,
    ST_AsText(GeometryCollection(POINT(1,1),GeomCollection())) b;
= a | b
= GEOMETRYCOLLECTION EMPTY | GEOMETRYCOLLECTION(POINT(1 1),GEOMETRYCOLLECTION EMPTY)
SELECT ST_AsText(ST_LineInterpolatePoint(ST_GeomFromText('LINESTRING(0 0,0 5,5 5)'),0.75)) a,
    ST_AsText(ST_LineInterpolatePoints(ST_GeomFromText('LINESTRING(0 0,0 5,5 5)'),0.3)) b,
    ST_AsText(ST_LineInterpolatePoints(ST_GeomFromText('LINESTRING(0 0,0 5,5 5)'),0)) c,
    ST_AsText(ST_LineInterpolatePoints(ST_GeomFromText('LINESTRING(0 0,0 5,5 5)'),1)) d,
    ST_AsText(ST_LineInterpolatePoints(ST_GeomFromText('LINESTRING(0 0,0 0)'),0.5)) e;
= a | b | c | d | e
= POINT(2.5 5) | MULTIPOINT((0 3),(1 5),(4 5)) | MULTIPOINT((0 0)) | MULTIPOINT((5 5)) | MULTIPOINT((0 0))
SELECT ST_LineInterpolatePoint(ST_GeomFromText('LINESTRING(0 0,0 5,5 5)'),1.1) a;
= error 1690 22003: Distance value is out of range in 'st_lineinterpolatepoint'
SELECT ST_PointAtDistance(ST_GeomFromText('LINESTRING(0 0,0 5,5 5)'),11) a;
= error 1690 22003: Distance value is out of range in 'st_pointatdistance'
SELECT ST_PointAtDistance(ST_GeomFromText('LINESTRING(0 0,0 5,5 5)'),-1) a;
= error 1690 22003: Distance value is out of range in 'st_pointatdistance'
SELECT ST_PointAtDistance(POINT(1,1),1) a;
= error 3516 22S01: LINESTRING value is a geometry of unexpected type POINT in st_pointatdistance.
SELECT ST_FrechetDistance(ST_GeomFromText('LINESTRING(0 0,0 5,5 5)'),ST_GeomFromText('LINESTRING(0 1,0 6,3 3,5 6)')) a,
    ST_HausdorffDistance(ST_GeomFromText('LINESTRING(0 0,0 5,5 5)'),ST_GeomFromText('LINESTRING(0 1,0 6,3 3,5 6)')) b,
    ST_HausdorffDistance(ST_GeomFromText('LINESTRING(0 1,0 6,3 3,5 6)'),ST_GeomFromText('LINESTRING(0 0,0 5,5 5)')) c,
    ST_HausdorffDistance(POINT(0,0),ST_GeomFromText('MULTIPOINT(1 0,5 0)')) d,
    ST_HausdorffDistance(ST_GeomFromText('MULTIPOINT(1 0,5 0)'),POINT(0,0)) e,
    ST_FrechetDistance(ST_GeomFromText('GEOMETRYCOLLECTION EMPTY'),POINT(1,1)) f;
= a | b | c | d | e | f
= 2.8284271247461903 | 1 | 2.8284271247461903 | 1 | 1 | NULL
SELECT ST_FrechetDistance(POINT(1,1),POINT(1,1)) a;
= error 3704 22S00: st_frechetdistance(POINT, POINT) has not been implemented for Cartesian spatial reference systems.
SELECT ST_HausdorffDistance(ST_GeomFromText('POINT(1 1)', 4326, 'axis-order=long-lat'),ST_GeomFromText('POINT(1 1)', 4326, 'axis-order=long-lat')) a;
= error 3618 22S00: st_hausdorffdistance(POINT, POINT) has not been implemented for geographic spatial reference systems.
SELECT ST_HausdorffDistance(ST_GeomFromText('LINESTRING(0 0,9 0)'),ST_GeomFromText('MULTILINESTRING((0 1,1 1),(9 1,9 2))')) a,
    ST_HausdorffDistance(ST_GeomFromText('MULTILINESTRING((0 1,1 1),(9 1,9 2))'),ST_GeomFromText('LINESTRING(0 0,9 0)')) b,
    ST_HausdorffDistance(ST_GeomFromText('MULTILINESTRING((0 0,9 0))'),ST_GeomFromText('MULTILINESTRING((0 1,1 1),(9 1,9 2))')) c;
= a | b | c
= 9.055385138137417 | 9.055385138137417 | 9.055385138137417
SELECT ST_GeoHash(13.4,52.5,10) a,
    ST_GeoHash(POINT(180,90),5) b,
    ST_GeoHash(ST_GeomFromText('POINT(0 0)', 4326, 'axis-order=long-lat'),30) c,
    ST_GeoHash(-180,-90,3) d,
    ST_LatFromGeoHash('u33d8vmrb1') e,
    ST_LongFromGeoHash('U33') f,
    ST_LongFromGeoHash('u') g,
    ST_LatFromGeoHash('s000') h,
    ST_AsText(ST_PointFromGeoHash('u33d8',4326)) i,
    ST_AsText(ST_PointFromGeoHash('zzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzz',0)) j,
    ST_GeoHash('1','2','3') k;
= a | b | c | d | e | f | g | h | i | j | k
= u33d8vmddt | zzzzz | s00000000000000000000000000000 | 000 | 52.50088 | 13 | 22 | 0 | POINT(52.5 13.4) | POINT(180 90) | s02
SELECT ST_GeoHash(181,0,5) a;
= error 1690 22003: longitude value is out of range in 'st_geohash'
SELECT ST_GeoHash(0,91,5) a;
= error 1690 22003: latitude value is out of range in 'st_geohash'
SELECT ST_GeoHash(0,0,101) a;
= error 1690 22003: max geohash length value is out of range in 'st_geohash'
SELECT ST_GeoHash(ST_SRID(POINT(0,0),3857),5) a;
= error 3682 22S00: Function st_geohash is only defined for SRID 0 and SRID 4326.
SELECT ST_GeoHash(ST_SRID(POINT(0,0),4258),5) a;
= error 3682 22S00: Function st_geohash is only defined for SRID 0 and SRID 4326.
SELECT ST_GeoHash(ST_GeomFromText('LINESTRING(0 0,9 0)'),5) a;
= error 3064 HY000: Incorrect type for argument point in function st_geohash.
SELECT ST_LatFromGeoHash('a') a;
= error 1411 HY000: Incorrect geohash value: 'a' for function ST_LATFROMGEOHASH
SELECT ST_LatFromGeoHash('') a;
= error 1411 HY000: Incorrect geohash value: '' for function ST_LATFROMGEOHASH
SELECT ST_PointFromGeoHash('a',0) a;
= error 1411 HY000: Incorrect geohash value: 'a' for function st_pointfromgeohash
SELECT ST_PointFromGeoHash('u',999999) a;
= error 3548 SR001: There's no spatial reference system with SRID 999999.
SELECT ST_AsGeoJSON(ST_GeomFromText('LINESTRING(1.2345 2,3 4.5)', 4326, 'axis-order=long-lat'),1,7) a,
    ST_AsGeoJSON(ST_GeomFromText('POINT(1 2)', 4326, 'axis-order=long-lat'),1,2) b,
    ST_AsGeoJSON(ST_GeomFromText('GEOMETRYCOLLECTION(POINT(1 2),GEOMETRYCOLLECTION EMPTY)'),0,3) c,
    ST_AsGeoJSON(ST_GeomFromText('GEOMETRYCOLLECTION EMPTY'),1,1) d;
= a | b | c | d
= {"crs": {"type": "name", "properties": {"name": "urn:ogc:def:crs:EPSG::4326"}}, "bbox": [1.2, 2.0, 3.0, 4.5], "type": "LineString", "coordinates": [[1.2, 2.0], [3.0, 4.5]]} | {"crs": {"type": "name", "properties": {"name": "EPSG:4326"}}, "type": "Point", "coordinates": [1.0, 2.0]} | {"bbox": [1.0, 2.0, 1.0, 2.0], "type": "GeometryCollection", "geometries": [{"bbox": [1.0, 2.0, 1.0, 2.0], "type": "Point", "coordinates": [1.0, 2.0]}, {"type": "GeometryCollection", "geometries": []}]} | {"type": "GeometryCollection", "geometries": []}
SELECT ST_AsGeoJSON(POINT(1,1),-1) a;
= error 1411 HY000: Incorrect max decimal digits value: '-1' for function st_asgeojson
SELECT ST_AsGeoJSON(POINT(1,1),1,8) a;
= error 1411 HY000: Incorrect options value: '8' for function st_asgeojson
SELECT ST_AsGeoJSON(POINT(0.25,0.35),1) a,
    ST_AsGeoJSON(POINT(2.5,1e30),0) b;
= a | b
= {"type": "Point", "coordinates": [0.2, 0.4]} | {"type": "Point", "coordinates": [2.0, 1e30]}
SELECT ST_AsText(ST_GeomFromGeoJSON('{"type":"Point","coordinates":[1,2]}')) a,
    ST_AsText(ST_GeomFromGeoJSON('{"TYPE":"Point","Coordinates":[1,2,3]}',2,0)) b,
    ST_AsText(ST_GeomFromGeoJSON('{"type":"Feature","geometry":null,"properties":{}}')) c,
    ST_AsText(ST_GeomFromGeoJSON('{"type":"FeatureCollection","features":[{"type":"Feature","geometry":null,"properties":{}}]}')) d,
    ST_AsText(ST_GeomFromGeoJSON('{"type":"Point","coordinates":[1,2],"crs":{"type":"name","properties":{"name":"EPSG:3857"}}}')) e,
    ST_AsText(ST_GeomFromGeoJSON('{"type":"Point","coordinates":[1,2],"crs":null}')) f,
    ST_AsText(ST_GeomFromGeoJSON('null')) g;
= a | b | c | d | e | f | g
= POINT(2 1) | POINT(1 2) | NULL | GEOMETRYCOLLECTION EMPTY | POINT(1 2) | POINT(2 1) | NULL
SELECT ST_GeomFromGeoJSON('{"type":"point","coordinates":[1,2]}') a;
= error 3072 HY000: Invalid GeoJSON data provided to function st_geomfromgeojson
SELECT ST_GeomFromGeoJSON('{"type":"Point","coordinates":[1,2,3]}') a;
= error 3073 HY000: Unsupported number of coordinate dimensions in function st_geomfromgeojson: Found 3, expected 2
SELECT ST_GeomFromGeoJSON('{"type":"Point","coordinates":[1]}') a;
= error 3072 HY000: Invalid GeoJSON data provided to function st_geomfromgeojson
SELECT ST_GeomFromGeoJSON('{"type":"Point","coordinates":[1,"a"]}') a;
= error 3071 HY000: Invalid GeoJSON data provided to function st_geomfromgeojson: Member 'array coordinate' must be of type 'number'
SELECT ST_GeomFromGeoJSON('{"type":"Point","coordinates":1}') a;
= error 3071 HY000: Invalid GeoJSON data provided to function st_geomfromgeojson: Member 'coordinates' must be of type 'array'
SELECT ST_GeomFromGeoJSON('{"type":"Point","coordinates":[1,100]}') a;
= error 3617 22S03: Latitude 100.000000 is out of range in function st_geomfromgeojson. It must be within [-90.000000, 90.000000].
SELECT ST_GeomFromGeoJSON('{"type":"Point","coordinates":[-180,10]}') a;
= error 3616 22S02: Longitude -180.000000 is out of range in function st_geomfromgeojson. It must be within (-180.000000, 180.000000].
SELECT ST_GeomFromGeoJSON('{"type":"Point"}') a;
= error 3070 HY000: Invalid GeoJSON data provided to function st_geomfromgeojson: Missing required member 'coordinates'
SELECT ST_GeomFromGeoJSON('{"type":1}') a;
= error 3071 HY000: Invalid GeoJSON data provided to function st_geomfromgeojson: Member 'type' must be of type 'string'
SELECT ST_GeomFromGeoJSON('{}') a;
= error 3070 HY000: Invalid GeoJSON data provided to function st_geomfromgeojson: Missing required member 'type'
SELECT ST_GeomFromGeoJSON('[]') a;
= error 3072 HY000: Invalid GeoJSON data provided to function st_geomfromgeojson
SELECT ST_GeomFromGeoJSON(1) a;
= error 3064 HY000: Incorrect type for argument geojson in function st_geomfromgeojson.
SELECT ST_GeomFromGeoJSON('{"type":"Point","coordinates":[1,2]}',5) a;
= error 1411 HY000: Incorrect option value: '5' for function st_geomfromgeojson
SELECT ST_GeomFromGeoJSON('{"type":"Point","coordinates":[1,2]}',1,999999) a;
= error 3548 SR001: There's no spatial reference system with SRID 999999.
SELECT ST_GeomFromGeoJSON('{"type":"Feature","geometry":{"type":"Point","coordinates":[1,2]}}') a;
= error 3070 HY000: Invalid GeoJSON data provided to function st_geomfromgeojson: Missing required member 'properties'
SELECT ST_GeomFromGeoJSON('{"type":"LineString","coordinates":[[1,2]]}') a;
= error 3072 HY000: Invalid GeoJSON data provided to function st_geomfromgeojson
SELECT ST_GeomFromGeoJSON('{"type":"LineString","coordinates":[1,2]}') a;
= error 3072 HY000: Invalid GeoJSON data provided to function st_geomfromgeojson
SELECT ST_GeomFromGeoJSON('{"type":"MultiPoint","coordinates":[]}') a;
= error 3072 HY000: Invalid GeoJSON data provided to function st_geomfromgeojson
SELECT ST_GeomFromGeoJSON('{"type":"Polygon","coordinates":[[[0,0],[1,0],[1,1],[0,1]]]}') a;
= error 3072 HY000: Invalid GeoJSON data provided to function st_geomfromgeojson
SELECT ST_GeomFromGeoJSON('{"type":"Point","coordinates":[1,2],"crs":{"type":"name","properties":{"name":"x"}}}') a;
= error 3072 HY000: Invalid GeoJSON data provided to function st_geomfromgeojson
SELECT ST_GeomFromGeoJSON('{"type":"GeometryCollection","geometries":[{"type":"Point","coordinates":[1,2],"crs":{"type":"name","properties":{"name":"EPSG:3857"}}}]}') a;
= error 3672 HY000: Invalid GeoJSON data provided to function st_geomfromgeojson: Member 'crs' must be specified in the top level object.
SELECT ST_AsText(ST_Transform(POINT(1,1),0)) a;
= a
= POINT(1 1)
SELECT ST_Transform(POINT(1,1),4326) a;
= error 3741 22S00: Transformation from SRID 0 is not supported.
SELECT ST_Transform(ST_GeomFromText('POINT(1 1)', 4326, 'axis-order=long-lat'),0) a;
= error 3742 22S00: Transformation to SRID 0 is not supported.
SELECT ST_Transform(ST_GeomFromText('POINT(1 1)', 4326, 'axis-order=long-lat'),4807) a;
= error 3744 22S00: Transformation to SRID 4807 is not supported. The spatial reference system has no TOWGS84 clause.
SELECT ST_Transform(ST_SRID(POINT(1,1),4807),4326) a;
= error 3743 22S00: Transformation from SRID 4807 is not supported. The spatial reference system has no TOWGS84 clause.
SELECT ST_AsText(CAST(POINT(1,1) AS MULTIPOINT)) a,
    ST_AsText(CAST(ST_GeomFromText('MULTIPOINT(1 1,2 2)') AS LINESTRING)) b,
    ST_AsText(CAST(ST_GeomFromText('LINESTRING(0 0,1 0,1 1,0 0)') AS POLYGON)) c,
    ST_AsText(CAST(ST_GeomFromText('MULTIPOINT(1 1,2 2)') AS GEOMETRYCOLLECTION)) d;
= a | b | c | d
= MULTIPOINT((1 1)) | LINESTRING(1 1,2 2) | POLYGON((0 0,1 0,1 1,0 0)) | GEOMETRYCOLLECTION(POINT(1 1),POINT(2 2))
SELECT CAST(POINT(1,1) AS POLYGON) a;
= error 4032 22S01: Invalid cast from POINT to POLYGON.
SELECT CAST(ST_GeomFromText('LINESTRING(0 0,1 1,1 0,0 0)') AS POLYGON) a;
= error 4033 22S04: Invalid cast from LINESTRING to POLYGON. A polygon ring is in the wrong direction.
SELECT CAST('x' AS POINT) a;
= error 3037 22023: Invalid GIS data provided to function cast_as_point.
SELECT CAST(POINT(1,1) AS JSON) a;
= a
= {"type": "Point", "coordinates": [1.0, 1.0]}
# MySQL approximates geodesics, so these are rounded.
SELECT ROUND(ST_Distance(ST_GeomFromText('POINT(0 0)', 4326, 'axis-order=long-lat'), ST_GeomFromText('POINT(1 1)', 4326, 'axis-order=long-lat'), 'kilometre'), 1) a, ROUND(ST_Length(ST_GeomFromText('LINESTRING(179 0, -179 1)', 4326, 'axis-order=long-lat'), 'nautical mile'), 1) b;
= a | b
= 156.9 | 134.2
SELECT ROUND(ST_Area(ST_GeomFromText('POLYGON((0 80,120 80,-120 80,0 80))', 4326, 'axis-order=long-lat')) / 1e9) a, ROUND(ST_Area(ST_Buffer(ST_GeomFromText('POINT(180 60)', 4326, 'axis-order=long-lat'), 1000)) / 1e3) b;
= a | b
= 1635 | 3121
SELECT ROUND(ST_Distance(ST_GeomFromText('POINT(50 1)', 4807), ST_GeomFromText('POINT(51 1)', 4807)) / 100) grads;
= grads
= 1000
SELECT ST_Area(ST_Union(ST_GeomFromText('POLYGON((0 0,2 0,2 2,0 2,0 0))'), ST_GeomFromText('POLYGON((1 1,3 1,3 3,1 3,1 1))'))) a, ST_NumPoints(ST_ExteriorRing(ST_Buffer(POINT(0, 0), 1, ST_Buffer_Strategy('point_circle', 5)))) b;
= a | b
= 7 | 6
SELECT ST_AsText(ST_SwapXY(ST_GeomFromText('LINESTRING(1 2,3 4)'))) a;
= a
= LINESTRING(2 1,4 3)
# Transformations, to a millimetre.
CREATE TABLE target (srid INT PRIMARY KEY, lon DOUBLE, lat DOUBLE);
= rows 0
INSERT INTO target VALUES (3857, 13.4, 52.5), (25832, 13.4, 52.5), (3395, -70, -33), (3031, 60, -80), (5041, 60, 85), (3577, 140, -30), (32756, 151, -34);
= rows 7
SELECT srid, ROUND(ST_X(p), 3) x, ROUND(ST_Y(p), 3) y, ROUND(ST_Latitude(ST_Transform(p, 4326)), 7) lat
    FROM (SELECT srid, ST_Transform(ST_SRID(POINT(lon, lat), 4326), srid) p FROM target) t ORDER BY srid;
= srid | x | y | lat
= 3031 | 943257.078 | 544589.728 | -80
= 3395 | -7792364.356 | -3872033.733 | -33
= 3577 | 762760.051 | -3287210.337 | -30
= 3857 | 1491681.177 | 6891041.724 | 52.5
= 5041 | 2481040.212 | 1722271.304 | 85
= 25832 | 798609.521 | 5825756.242 | 52.5
= 32756 | 315290.169 | 6236040.86 | -34
SELECT ROUND(ST_X(ST_Transform(ST_GeomFromText('POINT(23.7 38)', 4326, 'axis-order=long-lat'), 4121)), 8) a;
= a
= 37.99740074
SELECT ROUND(ST_X(ST_Transform(ST_GeomFromText('POINT(13.4 52.5)', 4326, 'axis-order=long-lat'), 4230)), 6) a;
= a
= 52.50069
# National grids, to a metre.
CREATE TABLE grid (srid INT PRIMARY KEY, lon DOUBLE, lat DOUBLE);
= rows 0
INSERT INTO grid VALUES (27700, -0.12, 51.5), (28992, 4.9, 52.4), (31467, 9.2, 48.8), (2056, 8.5, 47.4), (26918, -74, 40.7),
    (2048, 18.4, -33.9), (27200, 174.8, -41.3), (5880, -47.9, -15.8), (6247, -74.1, 4.6), (3068, 13.4, 52.5), (3078, -85, 44);
= rows 11
SELECT srid, ROUND(ST_X(p)) x, ROUND(ST_Y(p)) y, ROUND(ST_Latitude(ST_Transform(p, 4326)), 5) lat
    FROM (SELECT srid, ST_Transform(ST_SRID(POINT(lon, lat), 4326), srid) p FROM grid) t ORDER BY srid;
= srid | x | y | lat
= 2048 | 55496 | 3752731 | -33.9
= 2056 | 2680120 | 1250450 | 47.4
= 3068 | 24691 | 19232 | 52.5
= 3078 | 580017 | 383670 | 44
= 5880 | 5653464 | 8243016 | -15.8
= 6247 | 97507 | 100417 | 4.6
= 26918 | 584481 | 4505936 | 40.7
= 27200 | 2660722 | 5988090 | -41.3
= 27700 | 530591 | 179571 | 51.5
= 28992 | 121842 | 490352 | 52.4
= 31467 | 3514769 | 5406965 | 48.8
SELECT ROUND(ST_Longitude(ST_Transform(ST_GeomFromText('POINT(-46 -67.5)', 4161), 4326)), 5) a;
= a
= -67.4996
SELECT ST_AsText(ST_Transform(ST_SRID(POINT(32500000, 5500000), 25832), 4326)) easting_with_zone;
= easting_with_zone
= NULL
SELECT ST_Contains(ST_Buffer(ST_GeomFromText('LINESTRING(0 0,30 0,60 0,60 30,60 60,30 60,0 60,0 30,0 0)'), 100), POINT(30, 30)) middle;
= middle
= 1
SELECT MAX(POINT(lon, lat)) FROM grid;
= error 1210 HY000: Incorrect arguments to max
SELECT SUM(POINT(lon, lat)) OVER () FROM grid;
= error 1210 HY000: Incorrect arguments to sum
SELECT ROUND(ST_Distance(ST_GeomFromText('POINT(0 0)', 4326, 'axis-order=long-lat'), ST_GeomFromText('POINT(180 0)', 4326, 'axis-order=long-lat'))) a;
differs: the shortest way leads over a pole, which MySQL's approximation misses
= a
= 20003931
SELECT ROUND(ST_Y(ST_Transform(ST_SRID(POINT(3, 46.5), 4326), 2154)), 3) origin;
differs: MySQL's definition has the origin at latitude 46.5111 instead of 46.5
= origin
= 6600000
SELECT ROUND(ST_Longitude(ST_Transform(ST_SRID(POINT(-25000000, 6000000), 3857), 4326)), 6) a, ROUND(ST_Longitude(ST_Transform(ST_SRID(POINT(21000000, 0), 3395), 4326)), 6) b, ROUND(ST_Longitude(ST_Transform(ST_SRID(POINT(20037508.342789244, 0), 3857), 4326)), 6) c;
= a | b | c
= 135.421179 | -171.35379 | 180
SELECT ST_AsText(ST_Transform(ST_GeomFromText('POINT(90 0)', 4326), 3857)) pole;
= pole
= NULL
SET @cap = ST_GeomFromText('POLYGON((88 0,88 120,88 -120,88 0))', 4326), @pole = ST_GeomFromText('POINT(90 30)', 4326);
= rows 0
SELECT MBRContains(@cap, ST_GeomFromText('POINT(89.9 180)', 4326)) a, MBRContains(@cap, @pole) b, MBRWithin(@pole, @cap) c, MBRTouches(@cap, @pole) d;
= a | b | c | d
= 1 | 1 | 1 | 0
SET @sector = ST_GeomFromText('POLYGON((80 10,80 50,90 50,90 10,80 10))', 4326), @turned = ST_GeomFromText('POLYGON((90 10,80 10,80 50,90 50,90 10))', 4326);
= rows 0
SELECT ST_IsValid(@sector) a, ST_IsValid(@turned) b, ROUND(ST_Area(@sector) / 1e10) c, ROUND(ST_Area(@turned) / 1e10) d, ST_Contains(@sector, ST_GeomFromText('POINT(85 30)', 4326)) e, ST_Contains(@turned, ST_GeomFromText('POINT(85 60)', 4326)) f;
= a | b | c | d | e | f
= 1 | 1 | 40 | 40 | 1 | 0
SET @square = 'POLYGON((0 0,4 0,4 4,0 4,0 0))', @mixed = 'GEOMETRYCOLLECTION(POLYGON((10 10,11 10,11 11,10 10)),LINESTRING(2 2,6 2))';
= rows 0
SELECT ST_Overlaps(ST_GeomFromText(@square), ST_GeomFromText(@mixed)) a, ST_Overlaps(ST_GeomFromText(@square, 4326), ST_GeomFromText(@mixed, 4326)) b;
= a | b
= 0 | 0

# Merging a collection's polygons leaves no sliver, line or point along their edges.
SET @merged = ST_GeomFromText('GEOMETRYCOLLECTION(POLYGON((0 0,6 2,0 5,0 0)),POLYGON((5 0,7 0,7 3,5 3,5 0)))');
= rows 0
SET @edge = ST_GeomFromText('LINESTRING(0 0,3 1)'),
    @inside = ST_GeomFromText('POLYGON((0 0,3 1,0 1,0 0))');
= rows 0
SELECT ST_AsText(ST_Intersection(POINT(3, 1), @merged)) a,
    ST_IsEmpty(ST_Difference(POINT(3, 1), @merged)) b,
    ST_IsEmpty(ST_Difference(@edge, @merged)) c,
    ST_IsEmpty(ST_Difference(@inside, @merged)) d,
    ST_Equals(ST_Intersection(@merged, @edge), @edge) e;
= a | b | c | d | e
= POINT(3 1) | 1 | 1 | 1 | 1
SELECT ST_Intersects(POINT(4, 3), ST_Difference(
    ST_GeomFromText('GEOMETRYCOLLECTION(POLYGON((2 4,1 0,0 2,2 4)),POLYGON((2 1,4 3,1 4,2 1)))'),
    ST_GeomFromText('POLYGON((3 0,4 3,1 4,3 0))'))) a;
= a
= 0
