#pragma once
// A TLS certificate with its key, the authorities that are trusted, and how both are renewed while connections use them.

#include <absl/base/thread_annotations.h>

#include <memory>
#include <mutex>
#include <string>
#include <utility>

namespace symbolon {

// PEM texts.
struct TlsIdentity {
  std::string certificate_chain;
  std::string private_key;

  bool operator==(const TlsIdentity&) const = default;
};

// What is renewed while others use it. Copies are one and the same: who renews one renews all. Thread-safe.
template <typename T>
class Live {
 public:
  Live(T first = {}) { Renew(std::move(first)); }

  // Another pointer than before means that it was renewed.
  std::shared_ptr<const T> Get() const {
    const std::lock_guard lock(state_->mutex);
    return state_->value;
  }
  void Renew(T next) {
    auto value = std::make_shared<const T>(std::move(next));
    const std::lock_guard lock(state_->mutex);
    state_->value = std::move(value);
  }

 private:
  struct State {
    std::mutex mutex;
    std::shared_ptr<const T> value ABSL_GUARDED_BY(mutex);
  };
  std::shared_ptr<State> state_ = std::make_shared<State>();
};

using LiveIdentity = Live<TlsIdentity>;     // what new connections show
using LiveAuthorities = Live<std::string>;  // whose certificates they accept: PEM, one after the other

}  // namespace symbolon
