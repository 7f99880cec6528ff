// What a stranger or a partner sends as a notice or a card. The input stands in for each layer in turn, because no fuzzer guesses a key.

#include <cstdint>
#include <cstdlib>
#include <string>

#include "client/documents/jwt.h"
#include "identity/presentation.h"
#include "office/notices/message.h"

namespace {

using namespace symbolon;  // NOLINT(google-build-using-namespace)

// What is read is written the same way again.
void ReadPayload(const documents::Json& payload) {
  if (const auto address = office::ReadAddress(payload, {});
      address.ok() && !office::ReadAddress(ToPayload(*address, {}), {}).ok())
    std::abort();
  const auto message = office::ReadMessage(payload, {});
  if (!message.ok()) return;
  const auto again = office::ReadMessage(ToPayload(*message, {}), {});
  if (!again.ok() || ToPayload(*again, {}) != ToPayload(*message, {})) std::abort();
  identity::DecodePresentationText(message->presentation).IgnoreError();
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  static const Secret<32> seed;
  static const office::NoticeAddress own{.key = office::NoticeKeyOf(seed)};
  const std::string text(data, data + size);
  office::OpenEnvelope(text, seed).IgnoreError();
  if (size % 16 == 0 && size < office::kMaxNoticeBytes / 2 &&
      office::OpenEnvelope(office::SealEnvelope(text, own).value(), seed).value_or("lost") != text)
    std::abort();
  if (const auto token = documents::ParseJwt(text, office::kNoticeTokenType); token.ok())
    ReadPayload(token->payload);
  if (const auto payload = documents::ReadJson(text, "payload"); payload.ok() && payload->is_object())
    ReadPayload(*payload);
  if (const auto shown = identity::DecodePresentation(text); shown.ok()) {
    for (const identity::Disclosure& one : shown->disclosures) {
      if (one.slot >= 32) std::abort();
    }
  }
  return 0;
}
