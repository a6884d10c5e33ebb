package io.polarj.sql.plan.access;

/** A condition that an index answers by other means than the ranges of its columns. */
sealed interface IndexSearch permits MatchCondition, ArraySearch, SpatialSearch, VectorSearch {}
