#pragma once
// Lets tests of the vault write without an executor.

#include "office/model/admitted.h"
#include "office/model/write_permit.h"

namespace symbolon::office {

struct TestPermit {
  static WritePermit Make() { return {}; }
  static void Admit(Admitted& mark) { mark.is_set_ = true; }
};

}  // namespace symbolon::office
