#pragma once
// Joins the parts of one verdict, such as a visa and its passport, or a record and its chip. Nothing else can make the
// verdict that an interface shows.

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "identity/verify_presentation.h"

namespace symbolon {

struct VerdictPart {
  // Says which reason is named if the part and an earlier one are both amber.
  enum Kind : uint8_t {
    kLeading,    // The worse one is named, and this part's if they are equally bad.
    kFollowing,  // The worse one is named, and the earlier one's if they are equally bad.
    kMissing,    // The check was asked for, but not answered. Any finding says more.
  };

  // Says which document the part is about, if a paper comes with its holder's passport.
  enum Subject : uint8_t { kPaper, kPassport, kComparison };

  PaperReason reason = PaperReason::kAccepted;
  std::string detail{};
  Kind kind = kLeading;
  Subject subject = kPaper;
};

identity::Answer AnswerOfReason(PaperReason reason);

struct VerdictParts {
  // The first part says whether the record is genuine, and what its status is. It alone has facts.
  identity::PresentationResult record{};
  std::vector<VerdictPart> others{};

  // These two tell what Join would say now.
  PaperReason reason() const;
  identity::Answer answer() const;
  // Returns the subject of the part whose reason Join would name. The record is kPaper.
  VerdictPart::Subject subject() const;
  // Returns the reason that the parts about one subject would get by themselves.
  PaperReason ReasonAbout(VerdictPart::Subject subject) const;
};

// A verdict can be read, but neither changed nor made by hand. The default one says "unreadable".
class JoinedVerdict {
 public:
  JoinedVerdict() = default;
  const identity::PresentationResult& operator*() const { return result_; }
  const identity::PresentationResult* operator->() const { return &result_; }

 private:
  friend JoinedVerdict Join(VerdictParts parts);
  explicit JoinedVerdict(identity::PresentationResult result) : result_(std::move(result)) {}

  identity::PresentationResult result_;
};

// The verdict is green only if all parts are, and red if any is. A missing part is always amber. The first red reason
// is named.
JoinedVerdict Join(VerdictParts parts);

}  // namespace symbolon
