package io.polarj.server.pfs;

import picocli.CommandLine.Command;

/** {@code polarj pfs}: file tools for the volumes of a running cluster. */
@Command(
    name = "pfs",
    mixinStandardHelpOptions = true,
    description = {
      "Work with the files on a running cluster's volumes.",
      "Commands that change files must be the volume's only writer: on the database's volume",
      "they are refused with the owner's name; on volumes made by `polarj pfs mkfs` they work.",
      "Exit code: 0 done, 1 an error, 2 a wrong command line."
    },
    subcommands = {
      ReadCommands.Ls.class,
      ReadCommands.Tree.class,
      ReadCommands.Cat.class,
      ReadCommands.Stat.class,
      ReadCommands.Du.class,
      ReadCommands.Df.class,
      ReadCommands.MapExtents.class,
      ReadCommands.Dump.class,
      CopyCommand.class,
      MountCommand.class,
      PromoteCommand.class,
      StatsCommand.class,
      ChangeCommands.Mkfs.class,
      ChangeCommands.Mkdir.class,
      ChangeCommands.Rm.class,
      ChangeCommands.Mv.class,
      SnapshotCommands.Take.class,
      SnapshotCommands.Clone.class,
      FsckCommand.class,
      GrowCommand.class
    })
public final class PfsCommand {}
