#include "office/notices/partners.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <regex>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "client/files.h"
#include "identity/canonical/country.h"
#include "identity/canonical/text.h"
#include "office/rules/people.h"
#include "office/vault/log/office_log.h"
#include "office/vault/notices/notice_keys.h"
#include "office/vault/notices/notice_store.h"

namespace symbolon::office {
namespace {

absl::Status CheckAgreement(Partner& partner) {
  const auto agreement = identity::CanonicalText(partner.agreement);
  if (!agreement.ok() || agreement->empty())
    return absl::InvalidArgumentError("name the agreement, in at most 256 bytes of text");
  partner.agreement = *agreement;
  if (partner.sends.empty() && partner.receives.empty())
    return absl::InvalidArgumentError("say which events are sent, which are received, or both");
  if (partner.is_protection_agency && !partner.sends.empty() &&
      partner.sends != std::vector<std::string>{"death"})
    return absl::InvalidArgumentError("a protection agency is sent only deaths");
  if (!partner.sends.empty() && partner.countries.empty() && !partner.is_protection_agency)
    return absl::InvalidArgumentError(
        "say whose events are sent: a country such as VNM, or \"all\" for an agency of your own state");
  for (std::string& country : partner.countries) {
    if (country == kAllCountries) continue;
    const auto code = identity::CanonicalCountry(country);
    if (!code.ok() || code->empty() || code->starts_with("XX"))
      return absl::InvalidArgumentError(country + " is no state: write three letters, such as VNM");
    country = *code;
  }
  // Whoever reads the token on its way could fill the partner's service with calls.
  static const std::regex kUrl(
      R"((https://[-\w.:\[\]]+|http://(127\.0\.0\.1|localhost|\[::1\])(:\d+)?)(/[-\w./~]*)?)");
  constexpr size_t kLongestUrl = 256;
  while (partner.url.ends_with('/')) partner.url.pop_back();
  if (!partner.url.empty() && (partner.url.size() > kLongestUrl || !std::regex_match(partner.url, kUrl)))
    return absl::InvalidArgumentError("the address of a partner's service is https://HOST[:PORT]");
  if (!std::ranges::all_of(partner.token, [](char c) { return c > ' ' && c <= '~'; }))
    return absl::InvalidArgumentError("a token is one line without spaces");
  return absl::OkStatus();
}

absl::Status StorePartners(Vault& vault, const std::vector<Partner>& all, const std::string& detail) {
  RETURN_IF_ERROR(CheckIsStateWide(vault.log().actor()));
  Json list = Json::array();
  for (const Partner& one : all) {
    list.push_back(PartnerJson(one));
    list.back().update({{"key", ToHex(one.address.key)},
                        {"until_s", one.address.until_s},
                        {"since", one.since},
                        {"token", one.token},
                        {"former", one.former_fingerprint}});
  }
  RETURN_IF_ERROR(StorePartnerList(vault, list.dump()));
  return vault.log().Append({Act::kSetPartner, {}, detail}).status();
}

}  // namespace

bool Partner::AgreementCovers(const identity::Record& record) const {
  return std::ranges::count(sends, record.type->name) > 0 && (is_protection_agency || NamesCountryOf(record));
}

bool Partner::NamesCountryOf(const identity::Record& record) const {
  return std::ranges::any_of(PeopleNamedIn(record), [&](const NamedPerson& one) {
    return one.role == NamedPerson::kSubject &&
           (std::ranges::count(countries, kAllCountries) > 0 ||
            std::ranges::count(countries, by_birth_country ? one.birth_country : one.nationality) > 0);
  });
}

Json PartnerJson(const Partner& partner) {
  return {{"name", partner.name()},
          {"agency", partner.address.agency},
          {"office", partner.address.office},
          {"fingerprint", partner.address.Fingerprint()},
          {"card_until", TimeText(static_cast<uint64_t>(partner.address.until_s) * 1000)},
          {"agreement", partner.agreement},
          {"send", partner.sends},
          {"receive", partner.receives},
          {"countries", partner.countries},
          {"by", partner.by_birth_country ? "birth_country" : "nationality"},
          {"keep_days", partner.keep_days},
          {"url", partner.url},
          {"protection_agency", partner.is_protection_agency}};
}

absl::StatusOr<std::vector<Partner>> PartnersOf(Vault& vault) {
  ASSIGN_OR_RETURN(const Bytes text, StoredPartnerList(vault));
  std::vector<Partner> all;
  for (const Json& one : text.empty() ? Json::array() : ParseJson(text)) {
    ASSIGN_OR_RETURN(const Digest key, DigestFromHex(TextField(one, "key")));
    all.push_back(
        {{one["agreement"], one["send"], one["receive"], one["countries"], one["by"] == "birth_country",
          one["keep_days"], one["url"], one.value("protection_agency", false)},
         {one["agency"], one["office"], key, one["until_s"]},
         RecordId(one["since"].get<uint64_t>()),
         one["token"],
         TextField(one, "former")});
  }
  return all;
}

absl::StatusOr<Partner> FindPartner(Vault& vault, const std::string& name) {
  ASSIGN_OR_RETURN(const std::vector<Partner> all, PartnersOf(vault));
  const auto found = std::ranges::find(all, name, &Partner::name);
  if (found != all.end()) return *found;
  return WithReason(absl::NotFoundError(name + " is no partner: symbolon notices partners lists them"),
                    "no_such_partner");
}

absl::Status SetPartner(Vault& vault, Partner partner) {
  RETURN_IF_ERROR(CheckAgreement(partner));
  ASSIGN_OR_RETURN(Transaction transaction, NoticeStore(vault).Begin());
  ASSIGN_OR_RETURN(std::vector<Partner> all, PartnersOf(vault));
  ASSIGN_OR_RETURN(partner.since, vault.records().NextId());
  if (const auto old = std::ranges::find(all, partner.name(), &Partner::name); old != all.end()) {
    partner.since = old->since;
    partner.former_fingerprint =
        old->address.key == partner.address.key ? old->former_fingerprint : old->address.Fingerprint();
    all.erase(old);
  }
  if (all.size() >= kMostPartners)
    return absl::FailedPreconditionError(fmt::format("an office has at most {} partners", kMostPartners));
  all.push_back(partner);
  RETURN_IF_ERROR(KeepNoticeKeys(vault));  // no older release may exchange with another key
  RETURN_IF_ERROR(StorePartners(
      vault, all,
      fmt::format("{} {}; {}; sends {} of {}; receives {}{}", partner.name(), partner.address.Fingerprint(),
                  partner.agreement, fmt::join(partner.sends, ","), fmt::join(partner.countries, ","),
                  fmt::join(partner.receives, ","),
                  partner.is_protection_agency ? "; a protection agency" : "")));
  return transaction.Commit();
}

absl::Status RemovePartner(Vault& vault, const std::string& name) {
  ASSIGN_OR_RETURN(Transaction transaction, NoticeStore(vault).Begin());
  RETURN_IF_ERROR(FindPartner(vault, name).status());
  ASSIGN_OR_RETURN(std::vector<Partner> all, PartnersOf(vault));
  std::erase_if(all, [&](const Partner& one) { return one.name() == name; });
  RETURN_IF_ERROR(StorePartners(vault, all, name + " removed"));
  return transaction.Commit();
}

}  // namespace symbolon::office
