#pragma once
// The lowest layer of a vault with its audit log. vault.h describes the layers.

#include "office/vault/base/vault_base.h"
#include "office/vault/log/office_log.h"

namespace symbolon::office {

class VaultWithLog : public VaultBase {
 public:
  OfficeLog& log() { return log_; }
  // Returns the read-only log of a vault that was merged into this one.
  OfficeLog MergedLog(const MergedVault& merged) {
    return {*database_, merged.key, merged.number << kMergedShift};
  }

 protected:
  using VaultBase::VaultBase;

 private:
  OfficeLog log_{*database_, key_};
};

}  // namespace symbolon::office
