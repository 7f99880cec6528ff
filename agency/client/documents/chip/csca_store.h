#pragma once
// What a verifier holds of the states' public-key infrastructure (ICAO Doc 9303-12): certificates of country signing
// certification authorities (CSCA) and document signers, master lists, and certificate revocation lists (CRL).

#include <absl/status/statusor.h>

#include <map>

#include "base/bytes.h"
#include "client/documents/chip/signed_data.h"

namespace symbolon::documents {

// Every CSCA in the store is a trust anchor, so load only files that you trust.
class CscaStore {
 public:
  struct Entry {
    pki::Certificate certificate;
    std::string file;
    // The verified signature of the master list that contains the certificate, if any.
    std::optional<pki::Signature> master_list;
  };
  struct RevocationList {
    std::shared_ptr<X509_CRL> list;  // its signature is not checked yet
    std::string file;
  };

  // Adds any number of certificates, PKCS #7 bundles, master lists and revocation lists, as PEM, DER or LDIF. Fails
  // with InvalidArgument if `bytes` contains no such object, an unreadable object, or a master list with an invalid
  // signature.
  absl::Status Add(ByteView bytes, const std::string& file);
  // Removes all but the first `count` entries. The revocation lists remain.
  void TruncateEntries(size_t count) { entries_.resize(count); }

  const std::vector<Entry>& entries() const { return entries_; }
  const std::vector<RevocationList>& revocation_lists() const { return revocation_lists_; }
  std::vector<pki::Certificate> certificates() const;
  // Returns the signer certificates from LDIF files that a security object may refer to. They are not trust anchors.
  std::vector<pki::Certificate> SignersFor(ByteView ef_sod) const;
  // Returns the certificates of all files that have this subject and this hexadecimal serial number. None is verified.
  std::vector<pki::Certificate> FindSigners(const std::string& country, const std::string& common_name,
                                            const std::string& serial) const;

 private:
  absl::Status AddPem(ByteView text, const std::string& file);
  absl::Status AddLdif(ByteView text, const std::string& file);
  absl::Status AddDer(ByteView& bytes, const std::string& file);  // consumes the first object in `bytes`
  absl::Status AddMasterList(pki::SignedData& list, const std::string& file);

  std::vector<Entry> entries_;
  std::vector<RevocationList> revocation_lists_;
  // Document signer certificates. They stay in DER, because parsing them all would take seconds.
  std::vector<Bytes> signers_;
  // The certificates from master lists, keyed by their DER encoding because many lists contain the same certificates.
  std::map<Bytes, pki::Certificate, std::less<>> listed_;
};

}  // namespace symbolon::documents
