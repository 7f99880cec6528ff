#include "client/documents/chip/document_signer.h"

#include <openssl/x509v3.h>

#include <algorithm>
#include <set>

#include "client/documents/chip/tlv.h"
#include "identity/canonical/iso3166.h"

namespace symbolon::documents {
namespace {

using SignerState = SignerCheck::State;
using RevocationState = RevocationCheck::State;
using Cscas = std::vector<const CscaStore::Entry*>;

constexpr char kMasterListSigning[] = "2.23.136.1.1.3";
constexpr uint64_t kSigningClockSlackMs = uint64_t{24} * 3600 * 1000;  // local time written as UTC

uint64_t ValidFrom(const X509* certificate) {
  return pki::Milliseconds(X509_get0_notBefore(certificate)).value_or(UINT64_MAX);
}
uint64_t ValidUntil(const X509* certificate) {
  return pki::Milliseconds(X509_get0_notAfter(certificate)).value_or(0);
}

// A key often has several certificates: a self-signed one, a link from the key before it, and copies in other lists.
Cscas CscasOf(X509* certificate, const CscaStore& store) {
  Cscas found;
  for (const CscaStore::Entry& entry : store.entries()) {
    X509* const csca = entry.certificate.get();
    if ((pki::IsAuthority(csca) || X509_cmp(csca, certificate) == 0) && pki::HasSigned(csca, certificate)) {
      found.push_back(&entry);
    }
  }
  return found;
}

// Dates count today, not at the signing time: whoever has an expired key can write any time.
SignerState PathState(X509* csca, X509* signer, uint64_t now_ms) {
  if (!pki::IsSupported(csca) || !pki::IsSupported(signer)) return SignerState::kUnsupported;
  if (now_ms > std::min(ValidUntil(csca), ValidUntil(signer))) return SignerState::kExpired;
  if (now_ms < std::max(ValidFrom(csca), ValidFrom(signer))) return SignerState::kNotYetValid;
  return SignerState::kTrusted;
}

// A CSCA also certifies signers of master lists, deviation lists and seals, and TLS servers. Their extended key usage says so.
bool MaySignChips(X509* signer) {
  const std::vector<std::string> purposes = pki::Purposes(signer);
  const bool has_other = std::ranges::any_of(purposes, [](const std::string& purpose) {
    return (purpose.starts_with("2.23.136.1.1.") && purpose != "2.23.136.1.1.1") ||
           purpose == "1.3.6.1.5.5.7.3.1";
  });
  return !has_other && (X509_get_key_usage(signer) & (KU_DIGITAL_SIGNATURE | KU_NON_REPUDIATION)) != 0;
}

// Doc 9303-12, sections 7.1.1.6 and 7.1.3. A single letter in the list of document types covers all codes that begin with it.
bool MaySignSeal(X509* signer, const std::string& document_code) {
  if (std::ranges::count(pki::Purposes(signer), "2.23.136.1.1.11.1") == 0) return false;
  const Owned<ASN1_OBJECT, ASN1_OBJECT_free> document_types(OBJ_txt2obj("2.23.136.1.1.6.2", 1));
  const int at = X509_get_ext_by_OBJ(signer, document_types.get(), -1);
  if (at < 0 || document_code.empty()) return true;
  const ASN1_OCTET_STRING* const data = X509_EXTENSION_get_data(X509_get_ext(signer, at));
  const ByteView extension(reinterpret_cast<const char*>(ASN1_STRING_get0_data(data)),
                           ASN1_STRING_length(data));
  constexpr char kSequence[] = {0x30, 0}, kSet[] = {0x31, 0};
  ByteView types = TlvValue(TlvValue(extension, kSequence), kSet);
  while (const std::optional<TlvElement> type = TakeTlv(types)) {
    if (!type->value.empty() && (document_code + '<').starts_with(type->value)) return true;
  }
  return false;
}

// Doc 9303-3 section 5 has codes that ISO 3166 lacks.
bool IsOtherCountry(const std::string& csca_country, std::string_view issuing_state) {
  constexpr std::pair<std::string_view, std::string_view> kOtherIssuers[] = {
      {"KS", "RKS"}, {"EU", "EUE"}, {"UN", "UNO"}, {"UN", "UNA"}, {"UN", "UNK"},
      {"ZZ", "UNO"}, {"ZZ", "UNA"}, {"XO", "XOM"}, {"UT", "UTO"}};
  return !issuing_state.empty() && identity::Alpha3Of(csca_country) != issuing_state &&
         std::ranges::count(kOtherIssuers,
                            std::pair<std::string_view, std::string_view>(csca_country, issuing_state)) == 0;
}

SignerState StateOfSigner(X509* csca, const pki::Signature& signature, std::string_view issuing_state,
                          uint64_t now_ms, const SignerPurpose& purpose) {
  X509* const signer = signature.signer.get();
  if (IsOtherCountry(pki::CountryOf(X509_get_subject_name(csca)), issuing_state)) {
    return SignerState::kOtherCountry;
  }
  if (const SignerState path = PathState(csca, signer, now_ms); path != SignerState::kTrusted) return path;
  const bool may_sign = purpose.signs == SignerPurpose::kSeals ? MaySignSeal(signer, purpose.document_code)
                                                               : MaySignChips(signer);
  if (!may_sign) return SignerState::kOtherPurpose;
  const uint64_t signed_at = signature.signed_at_ms.value_or(now_ms);
  const bool in_time = signed_at + kSigningClockSlackMs >= ValidFrom(signer) &&
                       signed_at <= ValidUntil(signer) + kSigningClockSlackMs;
  return in_time ? SignerState::kTrusted : SignerState::kSigningTime;
}

// The names that this CSCA has had and has now. Link certificates join them.
std::set<std::string> NamesOfCsca(const Cscas& cscas, const std::string& country, const CscaStore& store) {
  std::set<std::string> names;
  for (const CscaStore::Entry* csca : cscas) {
    names.insert(pki::NameKey(X509_get_subject_name(csca->certificate.get())));
  }
  std::vector<std::pair<std::string, std::string>> links;
  for (const CscaStore::Entry& entry : store.entries()) {
    X509* const link = entry.certificate.get();
    const X509_NAME *from = X509_get_issuer_name(link), *to = X509_get_subject_name(link);
    if (pki::CountryOf(from) == country && pki::CountryOf(to) == country && pki::IsAuthority(link)) {
      links.emplace_back(pki::NameKey(from), pki::NameKey(to));
    }
  }
  for (size_t known = 0; known != names.size();) {
    known = names.size();
    for (const auto& [from, to] : links) {
      if (names.contains(from) || names.contains(to)) names.insert({from, to});
    }
  }
  return names;
}

bool IsSignedByItsIssuer(X509_CRL* list, const CscaStore& store) {
  const std::string issuer = pki::NameKey(X509_CRL_get_issuer(list));
  return std::ranges::any_of(store.entries(), [&](const CscaStore::Entry& entry) {
    X509* const csca = entry.certificate.get();
    return pki::NameKey(X509_get_subject_name(csca)) == issuer && pki::IsAuthority(csca) &&
           pki::IsSupported(csca) && X509_CRL_verify(list, X509_get0_pubkey(csca)) == 1;
  });
}

const X509_REVOKED* EntryFor(X509_CRL* list, const X509* certificate) {
  X509_REVOKED* entry = nullptr;
  return X509_CRL_get0_by_serial(list, &entry, X509_get0_serialNumber(certificate)) == 1 ? entry : nullptr;
}

// A state may withdraw one faulty link certificate and keep the key. So the CSCA is revoked only with all its certificates.
const X509_REVOKED* EntryForPath(X509_CRL* list, const X509* signer, const Cscas& cscas) {
  if (const X509_REVOKED* const entry = EntryFor(list, signer)) return entry;
  const auto entry_for = [&](const CscaStore::Entry* csca) {
    return EntryFor(list, csca->certificate.get());
  };
  return std::ranges::all_of(cscas, entry_for) ? entry_for(cscas.front()) : nullptr;
}

// The newest key of a CSCA signs one list for the signers of all its keys, under its newest name. But a country may have several
// CSCAs, whose serial numbers overlap: a list that only shares the country can raise a doubt, and no more.
RevocationCheck CheckRevocation(const X509* signer, const Cscas& cscas, const std::string& country,
                                const CscaStore& store, uint64_t now_ms) {
  const std::set<std::string> names = NamesOfCsca(cscas, country, store);
  RevocationCheck newest, doubt;
  for (const auto& [owner, file] : store.revocation_lists()) {
    X509_CRL* const list = owner.get();
    const X509_NAME* const issuer = X509_CRL_get_issuer(list);
    const bool is_own = names.contains(pki::NameKey(issuer));
    if (!is_own && (country.empty() || pki::CountryOf(issuer) != country || !EntryFor(list, signer)))
      continue;
    const std::optional<uint64_t> issued = pki::Milliseconds(X509_CRL_get0_lastUpdate(list));
    if (!is_own || !IsSignedByItsIssuer(list, store)) {
      doubt = {RevocationState::kUnverified, file, issued, std::nullopt};
    } else if (const X509_REVOKED* const entry = EntryForPath(list, signer, cscas)) {
      return {RevocationState::kRevoked, file, issued,
              pki::Milliseconds(X509_REVOKED_get0_revocationDate(entry))};
    } else if (issued > newest.issued_at_ms && X509_CRL_get_ext_by_critical(list, 1, -1) < 0) {
      // Delta lists and partial lists have a critical extension. They can revoke a signer, but not clear it.
      const bool is_due = pki::Milliseconds(X509_CRL_get0_nextUpdate(list)).value_or(now_ms) < now_ms;
      newest = {is_due ? RevocationState::kOutdated : RevocationState::kNotRevoked, file, issued,
                std::nullopt};
    }
  }
  return doubt.state == RevocationState::kUnverified ? doubt : newest;
}

SignerCheck::MasterList AboutMasterList(const pki::Signature& signature, const CscaStore& store,
                                        uint64_t now_ms) {
  X509* const signer = signature.signer.get();
  Cscas anchors = CscasOf(signer, store);
  std::erase_if(anchors, [&](const CscaStore::Entry* csca) {
    return csca->master_list || PathState(csca->certificate.get(), signer, now_ms) != SignerState::kTrusted;
  });
  const std::string country = pki::CountryOf(X509_get_issuer_name(signer));
  const bool anchored =
      !anchors.empty() && std::ranges::count(pki::Purposes(signer), kMasterListSigning) != 0 &&
      CheckRevocation(signer, anchors, country, store, now_ms).state != RevocationState::kRevoked;
  return {pki::NameText(X509_get_subject_name(signer)), signature.signed_at_ms, anchored};
}

}  // namespace

DocumentSignerCheck CheckDocumentSigner(const pki::Signature& signature, const CscaStore* store,
                                        std::string_view issuing_state, uint64_t now_ms,
                                        const SignerPurpose& purpose) {
  DocumentSignerCheck out;
  SignerCheck& check = out.signer;
  check.signed_at_ms = signature.signed_at_ms;
  X509* const signer = signature.signer.get();
  if (signer == nullptr) {
    const bool is_missing = signature.state == pki::Signature::State::kNoCertificate;
    check.state = is_missing ? SignerState::kNoCertificate : SignerState::kUnsupported;
    return out;
  }
  check.name = pki::NameText(X509_get_subject_name(signer));
  check.issuer = pki::NameText(X509_get_issuer_name(signer));
  check.state = store == nullptr ? SignerState::kNotChecked : SignerState::kNoCsca;
  const Cscas cscas = store == nullptr ? Cscas() : CscasOf(signer, *store);
  if (store != nullptr && !cscas.empty()) {
    const auto state_with = [&](const CscaStore::Entry* csca) {
      return StateOfSigner(csca->certificate.get(), signature, issuing_state, now_ms, purpose);
    };
    const CscaStore::Entry& best = *std::ranges::max(cscas, {}, [&](const CscaStore::Entry* csca) {
      return std::tuple(state_with(csca) == SignerState::kTrusted, !csca->master_list,
                        ValidUntil(csca->certificate.get()));
    });
    check.state = state_with(&best);
    check.valid_until_ms = std::min(ValidUntil(signer), ValidUntil(best.certificate.get()));
    check.csca_file = best.file;
    check.country = pki::CountryOf(X509_get_subject_name(best.certificate.get()));
    if (best.master_list) check.master_list = AboutMasterList(*best.master_list, *store, now_ms);
    out.revocation = CheckRevocation(signer, cscas, check.country, *store, now_ms);
  }
  ERR_clear_error();
  return out;
}

}  // namespace symbolon::documents
