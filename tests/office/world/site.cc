#include "tests/office/world/site.h"

#include "app/admin/staff.h"
#include "app/core/connections.h"
#include "client/documents/p256_key.h"
#include "files/atomic_file.h"
#include "files/key_file.h"
#include "files/seed_file.h"
#include "office/vault/staff/staff.h"
#include "tests/office/world/violation.h"

namespace symbolon::world {
namespace {

// Returns the key and the certificate.
std::pair<std::string, std::string> NewSigner(State state) {
  const auto key = Must(documents::P256Key::Generate());
  return {Must(key.PrivatePem()),
          Must(api::IssueDocumentCertificate(
              AuthorityOf(state), {kAgencies[state], state == kHome ? "VN" : "TH", Must(key.PublicPem()),
                                   ledger::fixtures::kStartTime}))};
}

}  // namespace

absl::StatusOr<std::string> Passphrase() {
  return "a passphrase for the simulation";
}

Site::Site(std::filesystem::path place, State of, uint32_t batch_key, bool with_lists)
    : folder(std::move(place)), state(of), has_lists(with_lists), key_id(batch_key) {
  static const std::array signers = {NewSigner(kHome), NewSigner(kHost)};
  std::filesystem::create_directories(folder);
  Write("tls", "no connection is made");
  Write("signer.key", signers[state].first);
  Write("signer.crt", signers[state].second);
  std::vector<Secret<32>> seeds;
  seeds.push_back(LookupSeedOf(state));
  Must(files::WriteSeedFile(folder / "lookup.seed", seeds));
}

void Site::Configure() {
  Restart();
  std::string text = fmt::format("agency = '{}'\nrole = '{}'\ngenesis = 'genesis'\n", kAgencies[state],
                                 key_id == 0 ? "verifier" : "registrar");
  if (has_lists) text += fmt::format("status_lists = '{}'\n", ListsUrlOf(state));
  if (!database.empty()) text += fmt::format("vault = '{}'\n", database);
  text += "[tls]\ncertificate = 'tls'\nprivate_key = 'tls'\n";
  if (key_id != 0) text += fmt::format("[batch_key]\nid = {}\nfile = 'batch.key'\n", key_id);
  Write("client.toml", text);
  std::filesystem::remove(folder / "batch.key");
  Must(files::WriteKeyFile(folder / "batch.key", ledger::fixtures::TestNetwork::BatchKeyOf(state, key_id)));
}

void Site::Join(Federation& federation) {
  for (const char* const name : {"client.toml.members", "client.toml.journals", "notices", "statuslists"})
    std::filesystem::remove_all(folder / name);
  // A client that cannot write this file asks for the members each time, which is quicker here than reading them.
  std::filesystem::create_directory(folder / "client.toml.members");
  Write("genesis", federation.ledger().network().genesis_bytes());
  if (key_id != 0) key_id = ledger::FirstKeyOf(ledger::OfficeOfKey(key_id));
  has_partner = false;
  Configure();
}

app::Application& Site::application() {
  if (application_) return *application_;
  app::ApplicationOptions options{.profile_file = profile(), .retry_for_ms = 0};
  options.note = [](const std::string&) {};
  application_ = std::make_unique<app::Application>(std::move(options));
  return *application_;
}

std::string Site::Write(const std::string& name, const std::string& text) const {
  Must(files::WriteFileAtomically(folder / name, text, 0600));
  return folder / name;
}

std::shared_ptr<office::Vault> Site::LeaseVault() {
  app::Connections& connections = application().connections();
  return Must(connections.LeaseVault(Must(connections.Profile()), Passphrase));
}

app::Principal Site::Clerk(const std::string& name, const std::string& office) {
  // A merged vault brings its own clerks, who must not be taken for this site's.
  const std::string login = name + office + folder.filename().string();
  const absl::Status hired = Ask(app::AddClerk{login, "clerk", Passphrase},
                                 office.empty() && settings.offices_made > 0 ? "*" : office)
                                 .status();
  const auto vault = LeaseVault();
  for (const auto& member : Must(office::Staff(*vault).Members())) {
    if (member.actor.name == login) return app::Principal::Person(member.actor, app::Channel::kTerminal);
  }
  throw std::runtime_error("no clerk can be hired; " + hired.ToString());
}

}  // namespace symbolon::world
