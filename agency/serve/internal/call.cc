#include "serve/internal/call.h"

#include <absl/cleanup/cleanup.h>
#include <google/protobuf/io/coded_stream.h>
#include <google/protobuf/io/zero_copy_stream_impl_lite.h>

#include <utility>

#include "base/sha256.h"
#include "base/status_macros.h"
#include "serve/internal/messages.h"

namespace symbolon::serve::internal {
namespace {

// Maps come in any order, and must give the same bytes.
Bytes CanonicalBytes(const Message& request) {
  std::string bytes;
  {
    google::protobuf::io::StringOutputStream text(&bytes);
    google::protobuf::io::CodedOutputStream out(&text);
    out.SetSerializationDeterministic(true);
    request.SerializeToCodedStream(&out);
  }
  return bytes;
}

}  // namespace

Call::Call(app::Application& application, const Caller& caller, app::StoredReplies* replies)
    : application_(application),
      token_(*caller.token),
      has_gone_(caller.has_gone),
      replies_(replies),
      actor_(token_.actor) {
  options_.warn = [this](const std::string& text) { warnings_.push_back(AsUtf8(text)); };
}

app::Principal Call::principal() const {
  return token_.hash.empty() ? app::Principal::UnnamedToken(actor_)
                             : app::Principal::NamedToken(actor_, token_.rights);
}

absl::Status Call::ActFor(const std::string& office_code) {
  if (office_code.empty()) return absl::OkStatus();
  ASSIGN_OR_RETURN(const auto narrowed, Run(app::ActForOffice{office_code}));
  actor_ = narrowed.actor;
  return absl::OkStatus();
}

absl::Status Call::Once(std::string_view method, const Message& request, Message& reply,
                        absl::FunctionRef<absl::Status()> work, bool shares_keys) {
  const auto* const field = request.GetDescriptor()->FindFieldByName("idempotency_key");
  const std::string key = field == nullptr ? "" : request.GetReflection()->GetString(request, field);
  if (key.empty()) return work();
  if (replies_ == nullptr) {
    options_.warn("this service cannot store replies, so a repeated request would be carried out again");
    return work();
  }
  const app::StoredReplies::Request keyed{key, shares_keys ? "" : actor_.stamp, std::string(method),
                                          CanonicalBytes(request)};
  const auto answer = [&]() -> absl::StatusOr<Bytes> {
    options_.keyed_call = {keyed.owner + '\n' + key, Sha256({keyed.method, "\n", keyed.bytes})};
    const absl::Cleanup forget = [this] { options_.keyed_call.reset(); };
    RETURN_IF_ERROR(work());
    return reply.SerializeAsString();
  };
  const auto warn = [this](const std::string& text) {
    options_.warn(text);
    application_.options().note(text);
  };
  ASSIGN_OR_RETURN(const std::optional<Bytes> stored, replies_->Once(keyed, answer, warn));
  if (!stored) return absl::OkStatus();
  if (!reply.ParseFromString(*stored)) return absl::DataLossError("the stored reply is damaged");
  reply.GetReflection()->SetBool(&reply, reply.GetDescriptor()->FindFieldByName("repeated"), true);
  return absl::OkStatus();
}

void Call::MoveWarningsTo(Message& reply) {
  for (std::string& warning : std::exchange(warnings_, {})) {
    if (const auto* const field = reply.GetDescriptor()->FindFieldByName("call_warnings"))
      reply.GetReflection()->AddString(&reply, field, std::move(warning));
  }
}

}  // namespace symbolon::serve::internal
