#pragma once
// A later state joins in one signing round: one file proposes its agency, its steward and its node. These are ordinary
// decisions on successive versions of the registry (docs/operating/founding.md). A node is replaced in the same way: the new
// one is admitted, and the old one removed.

#include <absl/status/statusor.h>

#include <string>
#include <vector>

#include "client/governance/founder.h"
#include "client/governance/proposal_file.h"
#include "client/json.h"

namespace symbolon {

struct Admission {
  // The steps, in order: the agency, the policy with its steward, its node. Those that were decided before it was proposed
  // are left out. Only the first one has `membership`.
  std::vector<ProposalFile> steps;
  bool is_replacement = false;  // then the steps are: the new node, and the removal of the old one
};

// `threshold` is the stewards' threshold afterwards; 0 keeps it, but raises it to at least a majority. Fails with
// AlreadyExists when the agency is a member, unless an admission of this founder was broken off. Fails with
// FailedPrecondition when the members cannot decide it.
absl::StatusOr<Admission> ProposeAdmission(const Founder& founder, const ledger::Trust& now,
                                           size_t threshold);

// Fails with FailedPrecondition when the members cannot decide it.
absl::StatusOr<Admission> ProposeReplacement(const ledger::AddNode& next, uint64_t old_number,
                                             const ledger::Trust& now);

// Whether the file calls itself an admission or a replacement.
bool IsAdmissionFile(const std::string& file);
// A malformed file fails with InvalidArgument, which names the file and the field.
absl::StatusOr<Admission> ReadAdmissionFile(const std::string& file);
absl::Status WriteAdmissionFile(const std::string& file, const Admission& admission);

// What an admission leads to.
struct AdmissionCourse {
  std::vector<ledger::Proposal> proposals;  // one for each step
  std::vector<ledger::Membership> members;  // before each step, and after the last
  ledger::AddNode node;                     // the node that is admitted

  const ledger::Registry& before() const { return *members.front().registry; }
  const ledger::Registry& after() const { return *members.back().registry; }
};
// Works out the result of each step, offline. Fails with InvalidArgument if the admission is for another network, or if a
// step is about something else or cannot be decided in its turn.
absl::StatusOr<AdmissionCourse> CourseOf(const Admission& admission, const ledger::Genesis& genesis);

// Signs each step for which the steward counts; the new one does from the second on. FailedPrecondition as in Sign.
absl::Status SignAdmission(const StewardFile& steward, Admission& admission);
// Fails with InvalidArgument when the copy is another admission.
absl::Status AddSignatures(const Admission& copy, Admission& admission);

// Returns the fields of DescribeProposal for the whole admission, the founder's `digest`, and `steps` [says, decided]. `now`
// is the known membership; without it, no step counts as decided.
absl::StatusOr<Json> DescribeAdmission(const Admission& admission, const ledger::Genesis& genesis,
                                       const ledger::Trust* now = nullptr);

// Returns what is submitted to the ledger, in order. A step that is decided has the bytes that the ledger holds, so
// submitting all again resumes after an interruption. Fails with FailedPrecondition unless every step has enough signatures,
// and the next one is still possible.
absl::StatusOr<std::vector<Bytes>> AssembleAdmission(const Admission& admission, const ledger::Trust& now);

}  // namespace symbolon
