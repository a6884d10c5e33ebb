# Plots the figures that file-systems.sh has written to the current directory, for `targets`.
set terminal svg size 1000,600 font "sans,12" background "white"
set multiplot layout 2,3
set logscale xy
set grid
set style data linespoints
set key top left Left reverse
loads(target, operation, filter) = \
  sprintf("< awk '$2 == \"random\" && $3 == \"%s\" && %s' %s.figures", operation, filter, target)

do for [operation in "write read"] {
  set title "Random ".operation."s, one job"
  set xlabel "KiB"
  set xtics (4, 64, 1024) nologscale
  set xrange [3:1400]
  set ylabel "Median latency, µs"
  plot for [t in targets] loads(t, operation, "$5 == 1") using 4:7 linewidth 2 title t
  set key off
  set xlabel "Jobs"
  set xtics (1, 4, 16, 64)
  set xrange [0.8:80]
  set ylabel "MiB per second"
  do for [kib in "4 1024"] {
    set title "Random ".operation."s of ".kib." KiB"
    plot for [t in targets] loads(t, operation, "$4 == ".kib) using 5:($6 * $4 / 1024) linewidth 2
  }
}
unset multiplot
