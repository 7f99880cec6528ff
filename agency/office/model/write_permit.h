#pragma once
// Restricts changes of records to the executor, by the passkey idiom.

namespace symbolon::office {

// Vault::writer demands a permit, and only the executor can make one. So a write anywhere else does not compile.
class WritePermit {
 public:
  ~WritePermit() {}  // not trivial, so that std::bit_cast cannot forge a permit

 private:
  friend class Executor;
  friend struct TestPermit;  // defined in tests/, which the product cannot include

  WritePermit() = default;
};

}  // namespace symbolon::office
