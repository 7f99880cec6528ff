#include "node/certificates.h"

#include <fmt/format.h>

#include <chrono>
#include <utility>

#include "api/certificate_checks.h"
#include "api/client.h"
#include "api/renewals.h"
#include "api/tls.h"
#include "base/status_macros.h"

namespace symbolon::node {
namespace {

constexpr std::chrono::seconds kBetweenLooks{1};
constexpr std::chrono::hours kBetweenWarnings{24};
constexpr int64_t kSecondsPerDay = 86400;
// Many are valid for 90 days, and a program renews them after 60.
constexpr int64_t kWebCertificateWarningDays = 14;
constexpr int64_t kFormerAuthorityUrgentDays = 14;

// That of the web port may be anybody's, and a node does not stop because it has expired.
absl::Status CheckWebIdentity(const Config& config, const TlsIdentity& identity) {
  return Annotate(api::CheckKeyBelongsTo(identity), config.http.private_key_file);
}

absl::Status CheckNodeIdentity(const Config& config, const NodeFiles& files, const TlsIdentity& identity,
                               const std::string& authorities, int64_t now_s) {
  const std::string& certificate = identity.certificate_chain;
  RETURN_IF_ERROR(api::DescribeCertificateProblem(certificate, config.certificate_file, now_s));
  RETURN_IF_ERROR(Annotate(api::CheckKeyBelongsTo(identity), config.private_key_file));
  ASSIGN_OR_RETURN(const Digest spki, api::SpkiDigest(certificate));
  const auto self = files.genesis.registry.FindNode(config.node_number);
  if (self && spki != self->node->tls_spki) {
    return absl::InvalidArgumentError(
        fmt::format("{}, field certificate: the key in {} is not the one that the genesis names for node {}",
                    config.file, config.certificate_file, config.node_number));
  }
  return api::CheckNodeCertificate(certificate, config.certificate_file, authorities,
                                   api::ServerName(files.node_name));
}

}  // namespace

std::vector<CertificateExpiry> CertificateExpiries(const Context& context) {
  const NodeFiles& files = context.files;
  std::vector<CertificateExpiry> out;
  const auto add = [&](std::string_view name, const std::string& certificate, int64_t warning_days) {
    const auto expiry = api::CertificateExpiry(certificate);
    if (expiry.ok()) out.push_back({name, *expiry, warning_days});
  };
  add("node", files.tls.Get()->certificate_chain, kCertificateWarningDays);
  add("authority", context.authorities.own()->present, kCertificateWarningDays);
  add("http", files.http_tls.Get()->certificate_chain, kWebCertificateWarningDays);
  return out;
}

std::optional<api::Warning> IssuerWarning(const Context& context) {
  const std::shared_ptr<const Authorities::Own> own = context.authorities.own();
  const std::string chain = context.files.tls.Get()->certificate_chain;
  if (api::CheckClientCertificate(chain, own->present).ok()) return std::nullopt;
  const std::string remedy = fmt::format(
      "Put one of the registered authority into {}: "
      "docs/operating/authorities.md#a-new-certificate-authority.",
      context.config.certificate_file);
  if (const absl::Status accepted = api::CheckClientCertificate(chain, own->counting); !accepted.ok()) {
    return api::Warning{
        .urgent = true,
        .what =
            fmt::format("Other nodes refuse the certificate of this node: no authority that it knows for its "
                        "agency has issued it ({}).",
                        std::string(accepted.message())),
        .remedy = "If this node was away, wait until it has caught up. " + remedy,
        .reason = "unknown_authority"};
  }
  if (own->former_until_ms == 0) return std::nullopt;  // a new node has not yet come to the decision
  const int64_t left_s = static_cast<int64_t>(own->former_until_ms / 1000) -
                         static_cast<int64_t>(context.runtime->WallMilliseconds() / 1000);
  const int64_t days = left_s / kSecondsPerDay;
  return api::Warning{
      .urgent = days < kFormerAuthorityUrgentDays,
      .what =
          fmt::format("The certificate of this node is of its agency's former authority, which counts for {} "
                      "more days.",
                      days),
      .remedy = remedy,
      .reason = "former_authority"};
}

absl::Status CheckCertificates(const Config& config, const NodeFiles& files, int64_t now_s) {
  RETURN_IF_ERROR(CheckNodeIdentity(config, files, *files.tls.Get(), /*authorities=*/"", now_s));
  return config.http.certificate_file.empty() ? absl::OkStatus()
                                              : CheckWebIdentity(config, *files.http_tls.Get());
}

absl::Status TakeRenewedCertificate(const Context& context, const std::string& chain) {
  const auto now_s = static_cast<int64_t>(context.runtime->WallMilliseconds() / 1000);
  const std::string present = context.authorities.own()->present;
  TlsIdentity identity = *context.files.tls.Get();
  RETURN_IF_ERROR(api::CheckRenewed(chain, std::exchange(identity.certificate_chain, chain), present, now_s));
  RETURN_IF_ERROR(CheckNodeIdentity(context.config, context.files, identity, present, now_s));
  return context.data.Write(RenewedCertificateFile(context.config), chain);
}

CertificateCare::CertificateCare(Context* context)
    : context_(context),
      node_{context->config.certificate_file, context->config.private_key_file, context->files.tls},
      http_{context->config.http.certificate_file, context->config.http.private_key_file,
            context->files.http_tls} {
  NoteEnd();
}

void CertificateCare::NoteEnd() const {
  context_->certificate_end_ms =
      1000 *
      static_cast<uint64_t>(api::CertificateExpiry(node_.identity.Get()->certificate_chain).value_or(0));
}

void CertificateCare::Turn(MonotonicTime now) {
  if (now >= next_look_) {
    next_look_ = now + kBetweenLooks;
    Look(node_);
    Look(http_);
    WarnOfIssuer();
    context_->certificate_refused = !node_.problem.empty() || !http_.problem.empty();
  }
  if (now >= next_warning_) {
    const bool is_first = std::exchange(next_warning_, now + kBetweenWarnings) == kAtOnce;
    WarnOfExpiry();
    if (!is_first) judged_.reset();  // said again at the next look
  }
}

void CertificateCare::Look(Kept& kept) {
  if (kept.certificate_file.empty()) return;
  const absl::Status loaded = Load(kept);
  std::string problem(loaded.message());
  if (!loaded.ok() && problem != kept.problem) {
    context_->log->Warning(
        "certificate_refused",
        {{"reason", problem}, {"consequence", "the node keeps the certificate that it has"}});
  }
  kept.problem = std::move(problem);
}

absl::Status CertificateCare::Load(Kept& kept) const {
  const bool is_node = &kept == &node_;
  ASSIGN_OR_RETURN(TlsIdentity identity, is_node
                                             ? ReadNodeIdentity(context_->config)
                                             : ReadIdentity(kept.certificate_file, kept.private_key_file));
  const std::shared_ptr<const TlsIdentity> current = kept.identity.Get();
  if (is_node) identity.private_key = current->private_key;  // by which the registry knows the node
  if (identity == *current) return absl::OkStatus();
  const Config& config = context_->config;
  RETURN_IF_ERROR(is_node ? CheckNodeIdentity(config, context_->files, identity,
                                              context_->authorities.own()->counting, WallSeconds())
                          : CheckWebIdentity(config, identity));
  ASSIGN_OR_RETURN(const int64_t expiry, api::CertificateExpiry(identity.certificate_chain));
  kept.identity.Renew(std::move(identity));
  NoteEnd();
  context_->log->Info("certificate_renewed", {{"file", kept.certificate_file},
                                              {"days_left", (expiry - WallSeconds()) / kSecondsPerDay}});
  return absl::OkStatus();
}

void CertificateCare::WarnOfIssuer() {
  auto identity = node_.identity.Get();
  auto own = context_->authorities.own();
  if (identity == judged_ && own == judged_by_) return;
  judged_ = std::move(identity);
  judged_by_ = std::move(own);
  if (const std::optional<api::Warning> warning = IssuerWarning(*context_)) {
    context_->log->Warning("certificate_authority", {{"reason", warning->what}, {"remedy", warning->remedy}});
  }
}

void CertificateCare::WarnOfExpiry() const {
  for (const CertificateExpiry& certificate : CertificateExpiries(*context_)) {
    const int64_t days = (certificate.expiry_s - WallSeconds()) / kSecondsPerDay;
    if (days >= certificate.warning_days) continue;
    context_->log->Warning("certificate_expires", {{"certificate", certificate.name}, {"days_left", days}});
  }
}

}  // namespace symbolon::node
