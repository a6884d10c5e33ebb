# Plots and summarizes the seconds.txt that dips.sh has written to the current directory. The summary
# and the adjustment exclude the first `warmup` seconds.
file = "seconds.txt"
redo_file = 64 * 2**20
set datafile columnheaders

# The client does the same work for every transaction, so its CPU time per transaction measures how
# slow the machine is. The adjusted rate is the rate multiplied by that time, relative to its mean.
warm(value) = column("second") > warmup ? value : NaN
client_share(_) = warm(column("client_us") / column("elapsed_us"))
stats file using (warm(column("rate"))) name "rate" nooutput
stats file using (client_share(0)) name "share" nooutput
adjusted_rate(_) = rate_mean * client_share(0) / share_mean
set print "summary.txt"
print sprintf("%.0f per second; the worst second has %.2f of that, or %.2f at constant machine speed", \
  rate_mean, rate_min / rate_mean, share_min / share_mean)

set terminal svg size 1000,1150 font "sans,12" background "white"
set multiplot layout 5,1
set lmargin 9
set xrange [0:*]
set yrange [0:*]
set grid
set key above left horizontal reverse Left
set style data impulses

plot file using "second":"rate" with lines title "Transactions per second", \
  file using "second":(adjusted_rate(0)) with lines title "At constant machine speed"
plot file using "second":(1e6 * client_share(0) / column("rate")) with lines \
  title "The client's CPU time per transaction, µs", \
  file using "second":(1000 * column("write_ms") / column("writes")) with lines \
  title "The disk's time per write, µs"
plot file using "second":(floor(column("file_bytes") / redo_file)) linewidth 3 title "New redo files", \
  file using "second":((floor(column("file_bytes")) % redo_file) / 2.0**20) \
  title "Growth of undo and tables, MiB"
plot file using "second":(column("pages") / 1000) with lines title "Thousands of flushed pages", \
  file using "second":(column("checkpoint_bytes") / 2**20) title "Disk checkpoints, MiB"
set xlabel "Seconds"
plot file using "second":"gc_ms" title "GC pauses, ms", \
  file using "second":"steal_ms" with lines title "Stolen by the hypervisor, ms"
unset multiplot
