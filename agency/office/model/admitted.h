#pragma once
// A proof that a change has passed the admission rules. The executor makes no paper valid without it.

namespace symbolon::office {

// Only the functions of office/rules/admit.h can set it.
class Admitted {
 public:
  explicit operator bool() const { return is_set_; }

 private:
  friend struct AdmissionStamp;
  friend struct TestPermit;
  bool is_set_ = false;
};

}  // namespace symbolon::office
