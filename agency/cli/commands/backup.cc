#include "cli/backup.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/secret.h"
#include "base/status_macros.h"
#include "cli/commands/command.h"
#include "cli/passphrase.h"
#include "files/atomic_file.h"

namespace symbolon::cli {
namespace {

struct BackupOptions {
  std::vector<std::string> paths;
  std::string backup;
  std::string folder = ".";
  std::string passphrase_file;
};

absl::StatusOr<ExitCode> Backup(const Console& console, const BackupOptions& o) {
  ASSIGN_OR_RETURN(std::string passphrase, NewPassphrase(console, "backup", o.passphrase_file));
  const WipeOnExit wipe(passphrase);
  ASSIGN_OR_RETURN(const BackupSelection saved, WriteBackup(o.paths, o.backup, passphrase));
  console.Good(fmt::format("{} files in {}:", saved.files.size(), o.backup));
  Json files = Json::array(), left_out = Json::array();
  for (const BackupSelection::File& file : saved.files) {
    console.Line("  " + file.name);
    files.push_back(file.name);
  }
  for (const auto& [path, why] : saved.left_out) {
    const std::string text = fmt::format("left out {}: {}", path, why.text);
    why.is_usual ? console.Line(text) : Remark("warning: " + text);
    left_out.push_back({{"path", path}, {"reason", why.reason}});
  }
  console.Object({{"ok", true}, {"backup", o.backup}, {"files", files}, {"left_out", left_out}});
  return kOk;
}

// The files may have any name, so their settings tell what they are.
bool RestoredSettingsHave(const std::vector<std::string>& paths, std::string_view key) {
  constexpr size_t kMostBytes = 1 << 20;
  return std::ranges::any_of(paths, [&](const std::string& path) {
    return path.ends_with(".toml") &&
           ("\n" + files::ReadWholeFile(path, kMostBytes).value_or("")).find(fmt::format("\n{}", key)) !=
               std::string::npos;
  });
}

absl::StatusOr<ExitCode> Restore(const Console& console, const BackupOptions& o) {
  ASSIGN_OR_RETURN(std::string passphrase, AskPassphrase(console, "backup", o.passphrase_file));
  const WipeOnExit wipe(passphrase);
  ASSIGN_OR_RETURN(const std::vector<std::string> files, RestoreBackup(o.backup, o.folder, passphrase));
  console.Good(fmt::format("{} files are back:", files.size()));
  for (const std::string& name : files) console.Line("  " + name);
  if (RestoredSettingsHave(files, "log_key"))
    console.Line(
        "  next: if the node's data folder is lost, replace the node (symbolon network replace-node)");
  if (RestoredSettingsHave(files, "[batch_key]")) {
    console.Line("  next: if the vault is lost, restore its own backup (symbolon records restore)");
    console.Line(
        "        A server of a shared vault needs records.vault.key instead "
        "(docs/operating/vault-recovery.md)");
  }
  console.Object({{"ok", true}, {"files", files}});
  return kOk;
}

}  // namespace

void AddBackup(CLI::App& node, Context& context) {
  auto o = std::make_shared<BackupOptions>();
  CLI::App* backup = node.add_subcommand("backup", "Save keys and configuration in one encrypted file");
  backup
      ->add_option(
          "PATH", o->paths,
          "Files and directories; links are followed, and data directories, vaults and logs are left out")
      ->required();
  backup->add_option("--out", o->backup, "File to write")->required();
  OnRun(backup, context, [=](const Console& console) { return Backup(console, *o); });

  CLI::App* restore = node.add_subcommand("restore", "Restore the files of a backup; overwrites nothing");
  restore->add_option("BACKUP", o->backup, "File that `node backup` wrote")->required();
  restore->add_option("--to", o->folder, "Directory to restore into")->capture_default_str();
  OnRun(restore, context, [=](const Console& console) { return Restore(console, *o); });

  for (CLI::App* command : {backup, restore}) {
    command->add_option("--passphrase-file", o->passphrase_file,
                        "File whose first line is the passphrase (default: asks)");
  }
}

}  // namespace symbolon::cli
