// OpenSSL's engine for tokens in Debian 12 has no Ed25519, so this speaks PKCS #11 through p11-kit.

#include "files/token.h"

#include <fmt/format.h>
#include <p11-kit/p11-kit.h>
#include <p11-kit/uri.h>
#include <sodium.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <map>
#include <memory>
#include <mutex>
#include <utility>
#include <vector>

#include "base/secret.h"
#include "base/status_macros.h"
#include "files/atomic_file.h"

namespace symbolon::files {
namespace {

using TokenUri = std::unique_ptr<P11KitUri, decltype(&p11_kit_uri_free)>;

constexpr size_t kMaxPinBytes = 256;

absl::Status TokenSays(CK_RV result, std::string_view doing) {
  if (result == CKR_OK) return absl::OkStatus();
  return absl::FailedPreconditionError(
      fmt::format("the PKCS #11 token failed at {}: {}", doing, p11_kit_strerror(result)));
}

absl::StatusOr<TokenUri> ParseTokenUri(const std::string& text) {
  TokenUri uri(p11_kit_uri_new(), &p11_kit_uri_free);
  if (p11_kit_uri_parse(text.c_str(), P11_KIT_URI_FOR_ANY, uri.get()) != P11_KIT_URI_OK ||
      p11_kit_uri_any_unrecognized(uri.get()) != 0) {
    return absl::InvalidArgumentError(
        "this is no PKCS #11 URI; one looks like pkcs11:token=LABEL?pin-source=file:PATH");
  }
  return uri;
}

absl::StatusOr<std::string> TokenUriText(P11KitUri* uri) {
  char* text = nullptr;
  if (p11_kit_uri_format(uri, P11_KIT_URI_FOR_ANY, &text) != P11_KIT_URI_OK) {
    return absl::InternalError("a PKCS #11 URI cannot be written");
  }
  const std::unique_ptr<char, decltype(&std::free)> owned(text, &std::free);
  return std::string(text);
}

// The module at this path, or all that the system registers. They stay until the program ends: keys share them.
absl::StatusOr<std::vector<CK_FUNCTION_LIST*>> TokenModules(const char* path) {
  static std::mutex mutex;
  static auto& loaded = *new std::map<std::string, std::vector<CK_FUNCTION_LIST*>>;
  const std::lock_guard lock(mutex);
  std::vector<CK_FUNCTION_LIST*>& modules = loaded[path == nullptr ? "" : path];
  if (!modules.empty()) return modules;
  if (path == nullptr) {
    for (CK_FUNCTION_LIST** all = p11_kit_modules_load_and_initialize(0); all != nullptr && *all != nullptr;
         ++all) {
      modules.push_back(*all);
    }
    return modules;
  }
  CK_FUNCTION_LIST* const one = p11_kit_module_load(path, 0);
  if (one == nullptr) {
    return absl::FailedPreconditionError(fmt::format("the PKCS #11 module {} cannot be loaded", path));
  }
  RETURN_IF_ERROR(TokenSays(p11_kit_module_initialize(one), "starting"));
  modules.push_back(one);
  return modules;
}

absl::StatusOr<Bytes> TokenPin(P11KitUri* uri) {
  if (const char* pin = p11_kit_uri_get_pin_value(uri); pin != nullptr) return Bytes(pin);
  const char* source = p11_kit_uri_get_pin_source(uri);
  if (source == nullptr) {
    return absl::InvalidArgumentError("the token needs a PIN: end its URI with ?pin-source=file:PATH");
  }
  std::string_view path = source;
  if (path.starts_with("file:")) path.remove_prefix(sizeof "file:" - 1);
  ASSIGN_OR_RETURN(Bytes pin, ReadWholeFile(std::string(path), kMaxPinBytes));
  pin.resize(std::min(pin.size(), pin.find_first_of("\r\n")));
  return pin;
}

template <typename T>
CK_ATTRIBUTE TokenAttribute(CK_ATTRIBUTE_TYPE type, T& content) {
  return {type, &content, sizeof content};
}

// A session with one token, logged in. Belongs to one thread at a time.
class TokenSession {
 public:
  static absl::StatusOr<std::unique_ptr<TokenSession>> Open(P11KitUri* uri) {
    ASSIGN_OR_RETURN(const std::vector<Slot> slots, Slots(uri));
    if (slots.size() != 1) {
      return absl::FailedPreconditionError(
          slots.empty() ? "no PKCS #11 token fits the URI: is it plugged in? `p11-kit list-modules` shows all"
                        : "several PKCS #11 tokens fit the URI: name one with token= or serial=");
    }
    auto session = std::unique_ptr<TokenSession>(new TokenSession(slots[0].module));
    RETURN_IF_ERROR(
        TokenSays(session->module_->C_OpenSession(slots[0].id, CKF_SERIAL_SESSION | CKF_RW_SESSION, nullptr,
                                                  nullptr, &session->handle_),
                  "opening"));
    if (slots[0].needs_pin) RETURN_IF_ERROR(session->LogIn(uri));
    return session;
  }
  TokenSession(const TokenSession&) = delete;
  TokenSession& operator=(const TokenSession&) = delete;
  ~TokenSession() {
    if (handle_ != CK_INVALID_HANDLE) module_->C_CloseSession(handle_);
  }

  absl::Status Generate(CK_ATTRIBUTE id, std::string label) {
    std::array<CK_BYTE, 5> ed25519 = {0x06, 0x03, 0x2b, 0x65, 0x70};  // RFC 8410
    CK_BBOOL yes = CK_TRUE, no = CK_FALSE;
    const CK_ATTRIBUTE named = {CKA_LABEL, label.data(), label.size()};
    std::array of_public = {id, named, TokenAttribute(CKA_TOKEN, yes), TokenAttribute(CKA_VERIFY, yes),
                            TokenAttribute(CKA_EC_PARAMS, ed25519)};
    std::array of_private = {id,
                             named,
                             TokenAttribute(CKA_TOKEN, yes),
                             TokenAttribute(CKA_SIGN, yes),
                             TokenAttribute(CKA_PRIVATE, yes),
                             TokenAttribute(CKA_SENSITIVE, yes),
                             TokenAttribute(CKA_EXTRACTABLE, no)};
    CK_MECHANISM mechanism = {CKM_EC_EDWARDS_KEY_PAIR_GEN, nullptr, 0};
    CK_OBJECT_HANDLE public_key = 0, private_key = 0;
    return TokenSays(
        module_->C_GenerateKeyPair(handle_, &mechanism, of_public.data(), of_public.size(), of_private.data(),
                                   of_private.size(), &public_key, &private_key),
        "making an Ed25519 key");
  }

  absl::StatusOr<CK_OBJECT_HANDLE> Find(P11KitUri* uri, CK_OBJECT_CLASS kind) {
    CK_KEY_TYPE type = CKK_EC_EDWARDS;
    std::vector wanted = {TokenAttribute(CKA_CLASS, kind), TokenAttribute(CKA_KEY_TYPE, type)};
    for (const CK_ATTRIBUTE_TYPE name : {CKA_ID, CKA_LABEL}) {
      if (const CK_ATTRIBUTE* given = p11_kit_uri_get_attribute(uri, name)) wanted.push_back(*given);
    }
    RETURN_IF_ERROR(
        TokenSays(module_->C_FindObjectsInit(handle_, wanted.data(), wanted.size()), "searching"));
    std::array<CK_OBJECT_HANDLE, 2> found{};
    CK_ULONG number = 0;
    const CK_RV result = module_->C_FindObjects(handle_, found.data(), found.size(), &number);
    module_->C_FindObjectsFinal(handle_);
    RETURN_IF_ERROR(TokenSays(result, "searching"));
    if (number == 1) return found[0];
    return absl::FailedPreconditionError(
        fmt::format("the PKCS #11 token has {} Ed25519 {} key that fits the URI",
                    number == 0 ? "no" : "more than one", kind == CKO_PUBLIC_KEY ? "public" : "private"));
  }

  absl::StatusOr<PublicKey> ReadPublic(CK_OBJECT_HANDLE key) {
    std::array<char, 64> point{};
    CK_ATTRIBUTE attribute = TokenAttribute(CKA_EC_POINT, point);
    RETURN_IF_ERROR(TokenSays(module_->C_GetAttributeValue(handle_, key, &attribute, 1), "reading a key"));
    ByteView bytes(point.data(), attribute.ulValueLen);
    // Some tokens give the bare point, others a DER OCTET STRING.
    if (bytes.size() == sizeof(PublicKey) + 2 && bytes.starts_with("\x04\x20")) bytes.remove_prefix(2);
    return PublicKeyFromBytes(bytes);
  }

  absl::StatusOr<Signature> Sign(CK_OBJECT_HANDLE key, Bytes message) {
    CK_MECHANISM mechanism = {CKM_EDDSA, nullptr, 0};
    RETURN_IF_ERROR(TokenSays(module_->C_SignInit(handle_, &mechanism, key), "signing"));
    Signature signature{};
    CK_ULONG size = signature.size();
    RETURN_IF_ERROR(TokenSays(module_->C_Sign(handle_, reinterpret_cast<CK_BYTE*>(message.data()),
                                              message.size(), signature.data(), &size),
                              "signing"));
    return signature;
  }

 private:
  struct Slot {
    CK_FUNCTION_LIST* module;
    CK_SLOT_ID id;
    bool needs_pin;
  };

  explicit TokenSession(CK_FUNCTION_LIST* functions) : module_(functions) {}

  static absl::StatusOr<std::vector<Slot>> Slots(P11KitUri* uri) {
    ASSIGN_OR_RETURN(const auto modules, TokenModules(p11_kit_uri_get_module_path(uri)));
    std::vector<Slot> fitting;
    for (CK_FUNCTION_LIST* const functions : modules) {
      CK_ULONG number = 0;
      if (functions->C_GetSlotList(CK_TRUE, nullptr, &number) != CKR_OK) continue;
      std::vector<CK_SLOT_ID> ids(number);
      if (functions->C_GetSlotList(CK_TRUE, ids.data(), &number) != CKR_OK) continue;
      ids.resize(number);
      for (const CK_SLOT_ID id : ids) {
        CK_TOKEN_INFO token{};
        if (functions->C_GetTokenInfo(id, &token) == CKR_OK && (token.flags & CKF_TOKEN_INITIALIZED) != 0 &&
            p11_kit_uri_match_token_info(uri, &token) != 0) {
          fitting.push_back({functions, id, (token.flags & CKF_LOGIN_REQUIRED) != 0});
        }
      }
    }
    return fitting;
  }

  absl::Status LogIn(P11KitUri* uri) {
    ASSIGN_OR_RETURN(Bytes pin, TokenPin(uri));
    const WipeOnExit wipe(pin);
    const CK_RV result =
        module_->C_Login(handle_, CKU_USER, reinterpret_cast<CK_UTF8CHAR*>(pin.data()), pin.size());
    return TokenSays(result == CKR_USER_ALREADY_LOGGED_IN ? CKR_OK : result, "logging in");
  }

  CK_FUNCTION_LIST* const module_;
  CK_SESSION_HANDLE handle_ = CK_INVALID_HANDLE;
};

class TokenSigner final : public OutsideSigner {
 public:
  explicit TokenSigner(TokenUri uri) : uri_(std::move(uri)) {}

  absl::StatusOr<PublicKey> Connect() {
    session_.reset();
    ASSIGN_OR_RETURN(auto session, TokenSession::Open(uri_.get()));
    ASSIGN_OR_RETURN(key_, session->Find(uri_.get(), CKO_PRIVATE_KEY));
    ASSIGN_OR_RETURN(const CK_OBJECT_HANDLE public_key, session->Find(uri_.get(), CKO_PUBLIC_KEY));
    session_ = std::move(session);
    return session_->ReadPublic(public_key);
  }

  // A token that was unplugged, or a network module that was restarted, has forgotten the session.
  absl::StatusOr<Signature> Sign(ByteView message) override {
    if (session_ != nullptr) {
      if (auto signature = session_->Sign(key_, Bytes(message)); signature.ok()) return signature;
    }
    RETURN_IF_ERROR(Connect().status());
    return session_->Sign(key_, Bytes(message));
  }

 private:
  const TokenUri uri_;
  std::unique_ptr<TokenSession> session_;
  CK_OBJECT_HANDLE key_ = CK_INVALID_HANDLE;
};

}  // namespace

absl::StatusOr<std::string> MakeTokenKey(const std::string& token_uri, const std::string& label) {
  ASSIGN_OR_RETURN(const TokenUri uri, ParseTokenUri(token_uri));
  CK_ULONG attributes = 0;
  p11_kit_uri_get_attributes(uri.get(), &attributes);
  if (attributes != 0) {
    return absl::InvalidArgumentError(
        "new keys are made on the token: leave object=, id= and type= out of its URI");
  }
  std::array<CK_BYTE, 16> random{};
  randombytes_buf(random.data(), random.size());
  CK_ATTRIBUTE id = TokenAttribute(CKA_ID, random);
  ASSIGN_OR_RETURN(const auto session, TokenSession::Open(uri.get()));
  RETURN_IF_ERROR(session->Generate(id, label));
  p11_kit_uri_set_attribute(uri.get(), &id);
  return TokenUriText(uri.get());
}

absl::StatusOr<SigningKey> OpenTokenKey(const std::string& key_uri) {
  ASSIGN_OR_RETURN(TokenUri uri, ParseTokenUri(key_uri));
  auto signer = std::make_unique<TokenSigner>(std::move(uri));
  ASSIGN_OR_RETURN(const PublicKey public_key, signer->Connect());
  SigningKey key = SigningKey::FromOutside(public_key, std::move(signer));
  // A key that may not sign shows here, before any work depends on it.
  key.Sign("symbolon/token-trial");
  RETURN_IF_ERROR(key.Failure());
  return key;
}

absl::StatusOr<std::string> TokenOfKey(const std::string& key_uri) {
  ASSIGN_OR_RETURN(const TokenUri uri, ParseTokenUri(key_uri));
  p11_kit_uri_clear_attributes(uri.get());
  return TokenUriText(uri.get());
}

}  // namespace symbolon::files
