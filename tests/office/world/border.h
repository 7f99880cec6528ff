#pragma once
// A border post that keeps every paper that was ever issued, and asks the product's own verdict code about them.

#include "identity/paper_reason.h"
#include "tests/office/world/judge.h"
#include "tests/office/world/site.h"

namespace symbolon::world {

struct Paper {
  uint64_t attestation = 0;
  Values values{};
  std::string number{};  // as it is printed
  std::string code{};
  std::string document{};             // an SD-JWT or a visa's seal, if the office has status lists
  Verdict verdict = Verdict::kGreen;  // the last one on its own network
  bool is_of_predecessor = false;
  std::filesystem::path office{};  // the folder of the site that has issued it
  bool has_ended = false;          // It was revoked without a successor.
};

// Asks the issuer about the passport of this visa, as without its paper. Amber means that it has found nothing.
Verdict AskAboutVisa(Site& issuer, const Values& visa);

class Border {
 public:
  explicit Border(const std::filesystem::path& folder) : post_(folder, kHost, 0, false) {}

  Site& post() { return post_; }
  // Has the office hand out the papers of an attestation. Returns their entry's id, or nothing if the office refuses.
  std::optional<int> Collect(Site& site, uint64_t attestation, const std::vector<Entry>& entries);
  // Null if the entry has no paper of the present network.
  const Paper* Newest(const Entry& entry);
  // Checks all papers of the entry. Only the newest may be other than red. If it has none, its row is looked up.
  Sighting Inspect(const Entry& entry, Site& issuer);
  void NoteEndOfNetwork();
  // Checks a code, a zone or a seal. A visa needs the zone of its `passport`.
  Verdict Verify(const std::string& text, const std::string& passport = "");
  // Looks a paper with these values up, by its zone or by the lines of its certificate.
  Verdict LookUp(const Entry& entry, State state, const Values& values);

 private:
  std::optional<int> CollectVisa(Site& site, uint64_t attestation);
  void RecheckVisa(const Entry& entry, Paper& paper);
  void Recheck(const Entry& entry, Paper& paper);

  Site post_;
  PaperReason last_reason_ = PaperReason::kAccepted;  // of the last call of Verify
  std::map<int, std::vector<Paper>> papers_;          // by entry, the oldest first
};

}  // namespace symbolon::world
