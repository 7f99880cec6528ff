#include "client/profile/profile.h"

#include <fmt/format.h>

#include <filesystem>

#include "base/format0.h"
#include "base/memo.h"
#include "base/sha256.h"
#include "base/status_macros.h"
#include "base/toml_table.h"
#include "client/files.h"
#include "client/profile/check_address.h"
#include "client/profile/ownership.h"
#include "client/trust/head_order.h"
#include "files/atomic_file.h"
#include "files/key_file.h"
#include "http/form.h"

namespace symbolon {

bool IsDatabaseUrl(std::string_view place) {
  return place.starts_with("postgresql://") || place.starts_with("postgres://");
}

bool HasVault(const ClientProfile& profile) {
  return !profile.vault_url.empty() || files::FileExists(profile.vault_file);
}

absl::StatusOr<ClientProfile> LoadProfile(const std::string& file, Note note) {
  const absl::StatusOr<Bytes> text = files::ReadWholeFile(file, kMaxProfileBytes);
  if (absl::IsNotFound(text.status()))
    return Annotate(text.status(),
                    "no client profile (give its file or folder with --profile, or in SYMBOLON_PROFILE)");
  if (std::error_code ignored; !text.ok() && std::filesystem::is_directory(file, ignored))
    return Annotate(text.status(), "the profile is a folder (give the client.toml in it)");
  RETURN_IF_ERROR(text.status());
  // Each operation reads the profile, and parsing it takes longer than many operations do.
  constexpr size_t kRememberedProfiles = 16;
  static auto* const parsed = new Memo<absl::StatusOr<TomlTable>>(kRememberedProfiles);
  ASSIGN_OR_RETURN(TomlTable top, parsed->Get(Sha256({View(Sha256(file)), *text}),
                                              [&] { return TomlTable::Parse(*text, file); }));
  RETURN_IF_ERROR(top.OnlyThese({"agency", "role", "node", "mirror", "genesis", "tls", "batch_key", "vault",
                                 "status_lists", "check_at", "check_at_code", "tag_later", "wallets",
                                 "single_database", "visas", "max_age_seconds"}));
  const std::filesystem::path folder = std::filesystem::path(file).parent_path();
  const auto path = [&](const TomlTable& table, const char* key) -> absl::StatusOr<std::string> {
    ASSIGN_OR_RETURN(std::string relative, table.String(key));
    return (folder / relative).lexically_normal().string();
  };

  ClientProfile p;
  p.note = std::move(note);
  ASSIGN_OR_RETURN(p.agency, top.String("agency"));
  ASSIGN_OR_RETURN(p.role, top.String("role"));
  if (top.Table("node").ok()) {
    return absl::InvalidArgumentError(
        file + ": " +
        Format0Message("a client profile", "use a profile of the new network (symbolon network init)"));
  }
  if (top.Has("node")) {
    ASSIGN_OR_RETURN(p.node, top.String("node"));
  }
  ASSIGN_OR_RETURN(p.mirror, top.StringOr("mirror", ""));
  if (!p.mirror.empty() && p.node.empty()) return top.Error("mirror", "needs `node`, the mirror's name");
  if (top.Has("max_age_seconds")) {
    constexpr int64_t kCentury = int64_t{100} * 365 * 86400;
    ASSIGN_OR_RETURN(p.max_age_seconds, top.Integer("max_age_seconds", 0, kCentury));
  }
  ASSIGN_OR_RETURN(p.genesis_file, path(top, "genesis"));
  p.file = file;
  p.members_file = file + ".members";
  p.evidence_file = file + ".evidence";
  p.journals_folder = file + ".journals";
  ASSIGN_OR_RETURN(TomlTable tls, top.Table("tls"));
  RETURN_IF_ERROR(tls.OnlyThese({"certificate", "private_key"}));
  ASSIGN_OR_RETURN(p.certificate_file, path(tls, "certificate"));
  ASSIGN_OR_RETURN(p.private_key_file, path(tls, "private_key"));
  if (top.Has("batch_key")) {
    ASSIGN_OR_RETURN(TomlTable key, top.Table("batch_key"));
    RETURN_IF_ERROR(key.OnlyThese({"id", "file"}));
    ASSIGN_OR_RETURN(int64_t id, key.Integer("id", 1, 0xffffffff));
    p.batch_key_id = static_cast<uint32_t>(id);
    ASSIGN_OR_RETURN(p.batch_key_file, path(key, "file"));
  }
  p.vault_file = (folder / "records.vault").string();
  ASSIGN_OR_RETURN(const std::string vault, top.StringOr("vault", ""));
  if (IsDatabaseUrl(vault)) {
    p.vault_url = vault;
  } else if (vault.starts_with("postgres") && vault.find("://") != std::string::npos) {
    return top.Error("vault", "must be a file, or begin with postgresql://");
  } else if (top.Has("vault")) {
    ASSIGN_OR_RETURN(p.vault_file, path(top, "vault"));
  }
  p.lookup_seed_file = std::filesystem::path(p.vault_file).replace_filename("lookup.seed").string();
  if (top.Has("status_lists")) {
    ASSIGN_OR_RETURN(p.status_lists_url, top.String("status_lists"));
    while (p.status_lists_url.ends_with('/')) p.status_lists_url.pop_back();
  }
  if (top.Has("wallets")) {
    ASSIGN_OR_RETURN(const TomlTable wallets, top.Table("wallets"));
    RETURN_IF_ERROR(wallets.OnlyThese({"front", "token_file", "request_certificate", "request_key"}));
    ASSIGN_OR_RETURN(p.wallets.front, wallets.String("front"));
    while (p.wallets.front.ends_with('/')) p.wallets.front.pop_back();
    if (!http::IsProtected(p.wallets.front)) return wallets.Error("front", "must begin with https://");
    ASSIGN_OR_RETURN(p.wallets.token_file, path(wallets, "token_file"));
    if (wallets.Has("request_certificate") || wallets.Has("request_key")) {
      ASSIGN_OR_RETURN(p.wallets.request_certificate_file, path(wallets, "request_certificate"));
      ASSIGN_OR_RETURN(p.wallets.request_key_file, path(wallets, "request_key"));
    }
  }
  if (top.Has("visas")) {
    ASSIGN_OR_RETURN(const TomlTable states, top.Table("visas"));
    for (const std::string& state : states.Keys()) {
      ASSIGN_OR_RETURN(const TomlTable table, states.Table(state));
      RETURN_IF_ERROR(table.OnlyThese({"url", "token_file"}));
      VisaService& service = p.visa_services[state];
      ASSIGN_OR_RETURN(service.url, table.String("url"));
      while (service.url.ends_with('/')) service.url.pop_back();
      if (!http::IsProtected(service.url)) return table.Error("url", "must begin with https://");
      ASSIGN_OR_RETURN(service.token_file, path(table, "token_file"));
    }
  }
  ASSIGN_OR_RETURN(p.tags_later, top.BooleanOr("tag_later", false));
  ASSIGN_OR_RETURN(p.has_single_database, top.BooleanOr("single_database", false));
  ASSIGN_OR_RETURN(p.check_at_code, top.BooleanOr("check_at_code", false));
  if (top.Has("check_at")) {
    ASSIGN_OR_RETURN(p.check_at, top.String("check_at"));
    const absl::Status valid = ValidateCheckAddress(p.check_at, p.check_at_code);
    if (!valid.ok()) return top.Error("check_at", std::string(valid.message()));
  } else if (p.check_at_code) {
    return top.Error("check_at_code", "needs `check_at`, the address");
  }
  return p;
}

absl::StatusOr<ledger::Trust> LoadTrust(const ClientProfile& profile) {
  ASSIGN_OR_RETURN(Bytes genesis, files::ReadWholeFile(profile.genesis_file, kMaxGenesisBytes));
  auto trust = ledger::Trust::FromGenesis(genesis);
  if (!trust.ok()) return Annotate(trust.status(), profile.genesis_file);
  // Without the bundle, a client that is new or was away for long may know nodes only that have left.
  const std::string bundle =
      (std::filesystem::path(profile.genesis_file).parent_path() / "trust.json").string();
  for (const std::string& file : {bundle, profile.members_file}) {
    auto learned = ReadTrustFile(file);
    if (!learned.ok() || learned->network() != trust->network()) continue;
    if (learned->followed_count() >= trust->followed_count()) trust = std::move(learned);
  }
  return trust;
}

absl::StatusOr<ledger::Trust> LoadTrust(const ClientProfile& profile, api::Client& client) {
  ASSIGN_OR_RETURN(ledger::Trust trust, LoadTrust(profile));
  const auto newest = client.Head();  // a network that has just begun has none yet
  RETURN_IF_ERROR(FollowMembers(client, trust).status());
  if (newest.ok()) RETURN_IF_ERROR(SetDate(newest->head, client.NodeName(), trust));
  return trust;
}

absl::Status SetDate(ByteView head, const std::string& node, ledger::Trust& trust) {
  ASSIGN_OR_RETURN(const ledger::SignedHead read, ReadHead(head, trust, "the newest head of " + node));
  if (!RenewDate(read, trust)->newer_registry) return absl::OkStatus();
  return absl::DataLossError(
      fmt::format("{} hides changes of the members that the voters have signed: ask another node", node));
}

absl::StatusOr<api::MembershipState> FollowMembers(api::Client& client, ledger::Trust& trust) {
  while (true) {
    const std::vector<uint64_t>& history = trust.membership().history;
    const size_t known = history.size();
    ASSIGN_OR_RETURN(api::MembershipState state, client.Membership(history.empty() ? 0 : history.back()));
    if (state.headers.empty()) return state;
    for (const Bytes& header : state.headers) {
      RETURN_IF_ERROR(Annotate(trust.Follow(header), "the node's answer"));
    }
    if (trust.membership().history.size() == known) {
      return absl::DataLossError("the node's answer: it repeats members that are known; ask another node");
    }
  }
}

absl::StatusOr<SigningKey> LoadBatchKey(const ClientProfile& profile) {
  if (profile.batch_key_id == 0) {
    return absl::FailedPreconditionError(
        fmt::format("the profile of {} {} has no [batch_key]: use the registrar's profile", profile.agency,
                    profile.role));
  }
  return files::ReadKeyFile(profile.batch_key_file);
}

std::string RenewedKeyFile(const ClientProfile& profile, uint32_t id) {
  return (std::filesystem::path(profile.batch_key_file).parent_path() / fmt::format("batch-{}.key", id))
      .string();
}

absl::StatusOr<uint32_t> FindRenewedKey(const ClientProfile& profile, const ledger::Registry& registry) {
  const ledger::Agency* const agency = registry.FindAgency(profile.agency);
  if (agency == nullptr) return 0;
  const auto is_valid = [](const ledger::BatchKey& key) { return key.valid_until == ledger::kOpenEnd; };
  const ledger::BatchKey* const old = agency->FindBatchKey(profile.batch_key_id);
  if (old != nullptr && is_valid(*old)) return 0;
  for (const ledger::BatchKey& key : KeysOfOffice(*agency, OfficeOf(profile))) {
    const std::string file = RenewedKeyFile(profile, key.id);
    if (!is_valid(key) || !files::FileExists(file)) continue;
    ASSIGN_OR_RETURN(const SigningKey held, files::ReadKeyFile(file));
    if (held.public_key() == key.key) return key.id;
  }
  return 0;
}

}  // namespace symbolon
