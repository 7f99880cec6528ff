#pragma once
// The TLS certificates of a node: whether others accept them, until when, and how renewed ones come into use.

#include <absl/status/status.h>

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "api/backend.h"
#include "base/tls_identity.h"
#include "node/config.h"
#include "node/context.h"

namespace symbolon::node {

// So many days before its end, an operator is told of it.
inline constexpr int64_t kCertificateWarningDays = 90;

struct CertificateExpiry {
  std::string_view name;  // "node", "authority" (of the node's agency), "http"
  int64_t expiry_s = 0;   // seconds since 1970
  int64_t warning_days = 0;
};

// Of the certificates that new connections get. "http" only if there is one. Thread-safe.
std::vector<CertificateExpiry> CertificateExpiries(const Context& context);

// Unless the agency's present authority has issued the certificate that the node shows. Thread-safe.
std::optional<api::Warning> IssuerWarning(const Context& context);

// Whether other nodes and clients accept the node's certificate, and whether that of its web port can be used. The error
// says what to do. Who has issued it is not asked: a node that was away must start in order to learn of a new authority.
absl::Status CheckCertificates(const Config& config, const NodeFiles& files, int64_t now_s);

// Keeps a renewed certificate of this node, which CertificateCare then brings into use. InvalidArgument: others would refuse it.
absl::Status TakeRenewedCertificate(const Context& context, const std::string& chain);

// Looks after the certificates while the node runs. Belongs to one thread.
class CertificateCare {
 public:
  // `context` must outlive it.
  explicit CertificateCare(Context* context);

  // Brings certificates into use that were renewed in their files. What others would refuse changes nothing, and the log says
  // so. It also warns of certificates that expire soon, or are not of the present authority.
  void Turn(MonotonicTime now);

 private:
  struct Kept {
    std::string certificate_file, private_key_file;  // empty: there is none
    LiveIdentity identity;
    std::string problem = {};  // of the files, as it was logged
  };

  void Look(Kept& kept);
  absl::Status Load(Kept& kept) const;
  void NoteEnd() const;
  void WarnOfExpiry() const;
  void WarnOfIssuer();
  int64_t WallSeconds() const { return static_cast<int64_t>(context_->runtime->WallMilliseconds() / 1000); }

  Context* const context_;
  Kept node_, http_;
  // What WarnOfIssuer has looked at.
  std::shared_ptr<const TlsIdentity> judged_;
  std::shared_ptr<const Authorities::Own> judged_by_;
  MonotonicTime next_look_ = kAtOnce;
  MonotonicTime next_warning_ = kAtOnce;
};

}  // namespace symbolon::node
