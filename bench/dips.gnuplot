# Plots the seconds.txt that dips.sh has written to the current directory.
set terminal svg size 1000,800 font "sans,12" background "white"
set multiplot layout 4,1
set lmargin 9
set yrange [0:*]
set grid
set key above left horizontal reverse Left
set style data impulses
file = "seconds.txt"
redo_file = 64 * 2**20

plot file using 1:2 with lines title "Transactions per second"
plot file using 1:(floor($3 / redo_file)) linewidth 3 title "New redo files", \
  file using 1:((floor($3) % redo_file) / 2.0**20) title "Growth of undo and tables, MiB"
plot file using 1:($5 / 1000.0) with lines title "Thousands of flushed pages", \
  file using 1:($4 / 2.0**20) title "Disk checkpoints, MiB"
set xlabel "Seconds"
plot file using 1:6 title "GC pauses, ms", \
  file using 1:7 with lines title "Stolen by the hypervisor, ms"
unset multiplot
