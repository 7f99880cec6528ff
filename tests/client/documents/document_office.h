#pragma once
// Two agencies of a network, of which the first has a document signer, and records for it to sign.

#include <string>

#include "api/tls.h"
#include "client/documents/signer.h"
#include "client/documents/status_list.h"
#include "tests/identity/records.h"

namespace symbolon::documents {

template <typename T>
T Must(absl::StatusOr<T> value) {
  if (!value.ok()) {
    std::fprintf(stderr, "%s\n", value.status().ToString().c_str());
    std::abort();
  }
  return *std::move(value);
}

inline constexpr int64_t kOfficeNow = 1'800'000'000;  // 2027-01-15

class DocumentOffice {
 public:
  static constexpr char kListUri[] = "https://registry.example/status/0";

  DocumentOffice() {
    for (const char* id : {"THA-DOPA", "VNM-XNC"}) {
      authorities_.push_back(Must(api::CreateAuthority(id, kOfficeNow, 3650)));
      ledger::Agency agency;
      agency.id = id;
      agency.display_name = id;
      agency.ca_certificate = Must(api::CertificateDer(authorities_.back().certificate));
      agency.record_types =
          registry_.agencies.empty() ? std::vector<uint16_t>{1, 3, 4} : std::vector<uint16_t>{5};
      registry_.agencies.push_back(std::move(agency));
    }
  }

  const ledger::Registry& registry() const { return registry_; }
  const api::GeneratedAuthority& authority(size_t agency) const { return authorities_[agency]; }
  // A fresh key, with a certificate that this agency's authority has issued for `named`, in `days` days.
  DocumentSigner SignerOf(size_t agency, const std::string& named = "", int64_t days = 0) const {
    const P256Key key = Must(P256Key::Generate());
    return Must(DocumentSigner::Make(
        key, Must(api::IssueDocumentCertificate(
                 authorities_[agency], {.agency_id = named.empty() ? registry_.agencies[agency].id : named,
                                        .country = agency == 0 ? "TH" : "VN",
                                        .public_key = Must(key.PublicPem()),
                                        .now_s = kOfficeNow + days * 86400,
                                        .days = 365}))));
  }

  static Secret<32> PositionSecret() { return Secret<32>(Filled(7)); }

  static identity::Record Birth() {
    return identity::RecordWith("birth", {{"family_name", "ใจดี"},
                                          {"given_name", "กาญจน์"},
                                          {"family_name_latin", "JAIDEE"},
                                          {"given_name_latin", "KAN<ANAN"},
                                          {"birth_date", "2024-01-XX"},
                                          {"sex", "F"},
                                          {"birth_country", "THA"},
                                          {"birth_place", "บ้านดอย"},
                                          {"nationality", "THA"},
                                          {"registration_number", "910256700002"},
                                          {"registration_date", "2024-01-15"}});
  }

  static identity::Record Passport() {
    return identity::RecordWith(
        "travel_document",
        {{"family_name", "Nguyễn"},
         {"given_name", "Thị Mai Linh"},
         {"family_name_latin", "NGUYEN"},
         {"given_name_latin", "THI<MAI<LINH"},
         {"birth_date", "1990-02-03"},
         {"sex", "F"},
         {"nationality", "VNM"},
         {"document_code", "P"},
         {"issuing_state", "VNM"},
         {"document_number", "C1234567"},
         {"expiry_date", "2031-05-06"},
         {"mrz",
          "P<VNMNGUYEN<<THI<MAI<LINH<<<<<<<<<<<<<<<<<<<\nC1234567<8VNM9002036F3105069<<<<<<<<<<<<<<04"},
         {"mrz_format", "td3"}});
  }

 private:
  std::vector<api::GeneratedAuthority> authorities_;
  ledger::Registry registry_;
};

}  // namespace symbolon::documents
