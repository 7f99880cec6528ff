#pragma once
// A token that proves that a change has passed the admission rules. The executor requires it to make any record valid.

namespace symbolon::office {

// Only the functions of office/rules/admit.h can create a token that converts to true.
class Admitted {
 public:
  explicit operator bool() const { return is_set_; }

 private:
  friend struct AdmissionStamp;
  friend struct TestPermit;
  bool is_set_ = false;
};

}  // namespace symbolon::office
