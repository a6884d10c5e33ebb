/** MySQL's calendar: parsing and formatting of dates and times, intervals, week numbers. */
package io.polarj.sql.value.temporal;
