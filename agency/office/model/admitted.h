#pragma once
// The mark without which the executor makes no paper valid.

namespace symbolon::office {

// Only the functions of office/rules/admit.h can set this mark.
class Admitted {
 public:
  explicit operator bool() const { return is_set_; }

 private:
  friend struct AdmissionStamp;
  friend struct TestPermit;
  bool is_set_ = false;
};

}  // namespace symbolon::office
