#pragma once
// What an audit has found, for programs and for a court. Both depend on the ledger, its signed heads and the options alone: who
// repeats an audit without a state gets the same report, except for the age of a witness's cosignature.

#include <string>

#include "client/audit/audit.h"
#include "client/json.h"

namespace symbolon {

Json AuditJson(const Audited& audit);

// The file, what is wrong with it, and which entries that is about.
std::string Describe(const WrongFile& file);
std::string Describe(const ledger::AuditFinding& finding);

// Which entries the witness has cosigned, and how long ago.
std::string Describe(const Witnessed& witnessed);

// Of an audit with `later`: up to where the history is sound, and how much is missing.
std::string DescribeMissing(const Audited& audit);

// Of a sound audit with a state: which entries it replayed now, and when all were replayed last.
std::string DescribeReplayed(const Audited& audit);

// Plain text in lines of at most 78 characters, for a printer.
// `months` is as in Chronicle::ToJson, and gives a chart of each agency's activity.
std::string AuditText(const Audited& audit, const Json& months = Json::array());

// "340 attestations, of them 2 revoked or replaced and 0 suspended"
std::string DescribeIssued(const ledger::AuditReport& report, const std::string& agency);

}  // namespace symbolon
