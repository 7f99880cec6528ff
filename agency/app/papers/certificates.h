#pragma once
// Operations that print certificates, and set the letterhead on them (docs/guides/certificates.md).

#include <optional>
#include <string>
#include <vector>

#include "app/core/operation.h"

namespace symbolon::app {

// Prints the named records that are not revoked, in the order of the request. NotFound if none is left.
struct PrintCertificates {
  static constexpr Policy kPolicy{"records certificate", Right::kPrint, Audit::kChange, kIsFrequent};
  std::vector<std::string> words{};        // register numbers
  std::vector<std::string> attestation{};  // "158", or "20-158"
  std::string published{};                 // a day or a month, in UTC; not together with `words`
  bool withhold_suspended = false;         // leaves suspended records out, except those of the deceased
  File out{};                              // .pdf, or .png for a single one
  std::string language = "en";
  File templates{};        // a folder with the templates that the office has changed
  std::string check_at{};  // the address of the public check page; empty: the profile's
  SYMBOLON_FIELDS(words, attestation, published, withhold_suspended, out, language, check_at);
  struct Reply {
    uint64_t pages = 0;
    bool offline = false;  // the codes can be checked without a network; otherwise a warning says why not
    std::string file;
    SYMBOLON_FIELDS(pages, offline, file);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Changes the given parts of the letterhead of the caller's office, and returns all parts. An empty text removes its part.
struct SetLetterhead {
  static constexpr Policy kPolicy{"records letterhead", Right::kManageOffice, Audit::kChange};
  std::optional<std::string> state{}, state_english{}, officer{}, officer_title{};
  std::optional<File> emblem{};
  std::vector<std::string> remove{};  // names of parts
  bool check = false;                 // saves nothing
  File preview{};  // gets a PNG picture of a made-up birth, in this language and from these templates
  std::string language = "en";
  File templates{};
  File emblem_out{};  // gets the emblem as a PNG picture, if there is one
  SYMBOLON_FIELDS(state, state_english, officer, officer_title, emblem, remove, check, preview, language,
                  emblem_out);
  struct Reply {
    bool saved = false;
    bool specimen = false;  // certificates are marked as specimens, in a training network
    std::string state, state_english, officer, officer_title;
    bool emblem = false;
    SYMBOLON_FIELDS(saved, specimen, state, state_english, officer, officer_title, emblem);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

}  // namespace symbolon::app
