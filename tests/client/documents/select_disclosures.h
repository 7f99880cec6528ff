#pragma once
// What a holder's wallet does with an SD-JWT before it shows it.

#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "base/text_encoding.h"
#include "client/documents/sd_jwt.h"
#include "tests/client/documents/document_office.h"

namespace symbolon::documents {

// The same credential with the disclosures of these claims only, and without key binding. "place_of_birth" shows all of that
// claim, and "place_of_birth.country" a part. The test fails if the credential lacks one of the claims.
inline std::string SelectDisclosures(ByteView sd_jwt, const std::vector<std::string>& claims) {
  const auto decode = [](ByteView text) { return Json::parse(Must(FromBase64Url(text))); };
  const SdJwt parts = Must(SplitSdJwt(sd_jwt));
  std::map<std::string, ByteView> by_digest;
  for (const ByteView disclosure : parts.disclosures) by_digest[DisclosureDigest(disclosure)] = disclosure;

  // The objects that remain to be searched, by the beginning of their claims' names.
  const size_t payload = parts.jwt.find('.') + 1;
  std::map<std::string, Json> objects;
  objects[""] = decode(parts.jwt.substr(payload, parts.jwt.rfind('.') - payload));
  std::set<std::string> missing(claims.begin(), claims.end());
  std::set<ByteView> kept;
  while (!objects.empty()) {
    const auto object = objects.extract(objects.begin());
    for (const Json& digest : object.mapped().value("_sd", Json::array())) {
      const auto found = by_digest.find(digest.get<std::string>());
      if (found == by_digest.end()) continue;  // a decoy
      const Json content = decode(found->second);
      const std::string name = object.key() + content.at(1).get<std::string>();
      const auto needs_it = [&](const std::string& claim) {
        return claim == name || claim.starts_with(name + ".") || name.starts_with(claim + ".");
      };
      if (std::ranges::none_of(claims, needs_it)) continue;
      missing.erase(name);
      kept.insert(found->second);
      if (content.at(2).is_object()) objects[name + "."] = content.at(2);
    }
  }
  EXPECT_EQ(missing, std::set<std::string>());

  std::string shown = std::string(parts.jwt) + "~";
  for (const ByteView disclosure : parts.disclosures) {
    if (kept.contains(disclosure)) shown.append(disclosure) += '~';
  }
  return shown;
}

}  // namespace symbolon::documents
