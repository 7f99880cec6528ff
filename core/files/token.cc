// OpenSSL's engine for tokens in Debian 12 has no Ed25519, so this speaks PKCS #11 through p11-kit.

#include "files/token.h"

#include <absl/strings/str_replace.h>
#include <fmt/format.h>
#include <openssl/core_names.h>
#include <openssl/x509.h>
#include <p11-kit/p11-kit.h>
#include <p11-kit/uri.h>
#include <sodium.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <chrono>
#include <cstdlib>
#include <map>
#include <memory>
#include <mutex>
#include <set>
#include <utility>
#include <vector>

#include "base/error_reason.h"
#include "base/openssl.h"
#include "base/secret.h"
#include "base/status_macros.h"
#include "files/atomic_file.h"
#include "files/engine_settings.h"
#include "files/refused_pins.h"

namespace symbolon::files {
namespace {

using TokenUri = std::unique_ptr<P11KitUri, decltype(&p11_kit_uri_free)>;

constexpr size_t kMaxPinBytes = 256, kP256PointBytes = 65, kMaxAttributeBytes = 1 << 20;

constexpr std::string_view kTrialMessage = "symbolon/token-trial";

absl::Status TokenFailed(const std::string& why) {
  return WithReason(absl::FailedPreconditionError(why), kTokenFailed);
}

absl::Status TokenSays(CK_RV result, std::string_view doing) {
  if (result == CKR_OK) return absl::OkStatus();
  return TokenFailed(fmt::format("the PKCS #11 token failed at {}: {}", doing, p11_kit_strerror(result)));
}

// What this program has seen of its tokens.
struct TokenState {
  std::mutex mutex, login_mutex;
  std::set<PublicKey> adopted;
  absl::Status failure;
  std::string failed_key;
  std::chrono::steady_clock::time_point tried;
  std::atomic<int> signing = 0;

  static TokenState& Get() {
    static auto& state = *new TokenState;
    return state;
  }
  void Note(const std::string& key_uri, const absl::Status& status) {
    const std::lock_guard lock(mutex);
    if (ReasonOf(status) != kTokenFailed && !(status.ok() && key_uri == failed_key)) return;
    failure = status;
    failed_key = key_uri;
    tried = std::chrono::steady_clock::now();
  }
};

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

std::string PinFileOf(P11KitUri* uri) {
  const char* const source = p11_kit_uri_get_pin_source(uri);
  const std::string path = source == nullptr ? "" : source;
  return path.starts_with("file:") ? path.substr(sizeof "file:" - 1) : path;
}

absl::StatusOr<Bytes> TokenPin(P11KitUri* uri) {
  if (const char* pin = p11_kit_uri_get_pin_value(uri); pin != nullptr) return Bytes(pin);
  if (PinFileOf(uri).empty()) {
    return absl::InvalidArgumentError("the token needs a PIN: end its URI with ?pin-source=file:PATH");
  }
  absl::StatusOr<Bytes> pin = ReadWholeFile(PinFileOf(uri), kMaxPinBytes);
  if (!pin.ok()) return TokenFailed("the token's PIN is missing: " + std::string(pin.status().message()));
  pin->resize(std::min(pin->size(), pin->find_first_of("\r\n")));
  if (pin->empty())
    return TokenFailed(fmt::format("the token's PIN is missing: {} is empty", PinFileOf(uri)));
  return pin;
}

template <typename T>
CK_ATTRIBUTE TokenAttribute(CK_ATTRIBUTE_TYPE type, T& content) {
  return {type, &content, sizeof content};
}

// The certificate only carries the key here, so it is not verified.
absl::StatusOr<Bytes> PointInCertificate(ByteView der) {
  const auto* next = reinterpret_cast<const unsigned char*>(der.data());
  const Owned<X509, X509_free> certificate(d2i_X509(nullptr, &next, std::ssize(der)));
  const EVP_PKEY* const key = certificate ? X509_get0_pubkey(certificate.get()) : nullptr;
  std::array<unsigned char, 256> point{};
  size_t size = 0;
  if (key != nullptr && EVP_PKEY_get_octet_string_param(key, OSSL_PKEY_PARAM_ENCODED_PUBLIC_KEY, point.data(),
                                                        point.size(), &size) == 1)
    return Bytes(point.begin(), point.begin() + size);
  ERR_clear_error();
  return absl::FailedPreconditionError(
      "the key's certificate on the PKCS #11 token holds no ECDSA key: store the public key there");
}

// A session with one token, logged in. Belongs to one thread at a time.
class TokenSession {
 public:
  static absl::StatusOr<std::unique_ptr<TokenSession>> Open(P11KitUri* uri, CK_KEY_TYPE type,
                                                            bool writes = false) {
    ASSIGN_OR_RETURN(std::vector<Slot> slots, Slots(uri));
    if (slots.size() > 1 && !writes) slots = SlotsOfKey(slots, uri, type);
    if (slots.size() != 1) {
      return TokenFailed(
          slots.empty() ? "no PKCS #11 token fits the URI: is it plugged in? `p11-kit list-modules` shows all"
                        : "several PKCS #11 tokens fit the URI: name one with token= or serial=");
    }
    auto session = std::unique_ptr<TokenSession>(new TokenSession(slots[0], uri, type));
    RETURN_IF_ERROR(TokenSays(
        session->module_->C_OpenSession(slots[0].id, CKF_SERIAL_SESSION | (writes ? CKF_RW_SESSION : 0),
                                        nullptr, nullptr, &session->handle_),
        "opening"));
    if (slots[0].needs_pin) RETURN_IF_ERROR(session->LogIn(CKU_USER));
    return session;
  }
  static bool HasToken(P11KitUri* uri) { return !Slots(uri).value_or(std::vector<Slot>()).empty(); }
  TokenSession(const TokenSession&) = delete;
  TokenSession& operator=(const TokenSession&) = delete;
  ~TokenSession() {
    if (handle_ != CK_INVALID_HANDLE) module_->C_CloseSession(handle_);
  }

  // PKCS #11 3.0 names the curve by its OID (RFC 8410), or by a PrintableString. Some tokens know only one.
  absl::Status Generate(CK_ATTRIBUTE id, const std::string& label) {
    const absl::Status by_oid = Generate(id, label, "\x06\x03\x2b\x65\x70");
    if (by_oid.ok() || Generate(id, label,
                                "\x13\x0c"
                                "edwards25519")
                           .ok())
      return absl::OkStatus();
    return TokenFailed(
        fmt::format("{}. Make the key with the token's own tools, and name it with id= or object=",
                    std::string(by_oid.message())));
  }

  absl::Status Generate(CK_ATTRIBUTE id, std::string label, Bytes curve) {
    CK_BBOOL yes = CK_TRUE, no = CK_FALSE;
    const CK_ATTRIBUTE named = {CKA_LABEL, label.data(), label.size()};
    std::array of_public = {id, named, TokenAttribute(CKA_TOKEN, yes), TokenAttribute(CKA_VERIFY, yes),
                            CK_ATTRIBUTE{CKA_EC_PARAMS, curve.data(), curve.size()}};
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

  absl::StatusOr<CK_OBJECT_HANDLE> Find(CK_OBJECT_CLASS kind) {
    std::vector<CK_ATTRIBUTE> wanted;
    for (const CK_ATTRIBUTE_TYPE name : {CKA_ID, CKA_LABEL}) {
      if (const CK_ATTRIBUTE* given = p11_kit_uri_get_attribute(uri_, name)) wanted.push_back(*given);
    }
    return Find(kind, std::move(wanted));
  }

  // Cards give the objects of one key different labels, but the same id. Some have no object for the public key.
  absl::StatusOr<Bytes> PublicHalfOf(CK_OBJECT_HANDLE private_key) {
    if (auto own = ReadPublic(private_key); own.ok() && own->size() == PointBytes()) return own;
    const absl::StatusOr<CK_OBJECT_HANDLE> named = Find(CKO_PUBLIC_KEY);
    if (named.ok()) return ReadPublic(*named);
    ASSIGN_OR_RETURN(Bytes id, Read(private_key, CKA_ID));
    const CK_ATTRIBUTE same_id = {CKA_ID, id.data(), id.size()};
    if (const auto key = Find(CKO_PUBLIC_KEY, {same_id}); key.ok()) return ReadPublic(*key);
    const absl::StatusOr<CK_OBJECT_HANDLE> certificate = Find(CKO_CERTIFICATE, {same_id});
    if (type_ != CKK_EC || !certificate.ok()) return named.status();
    ASSIGN_OR_RETURN(const Bytes der, Read(*certificate, CKA_VALUE));
    return PointInCertificate(der);
  }

  absl::StatusOr<CK_OBJECT_HANDLE> Find(CK_OBJECT_CLASS kind, std::vector<CK_ATTRIBUTE> wanted) {
    wanted.push_back(TokenAttribute(CKA_CLASS, kind));
    if (kind != CKO_CERTIFICATE) wanted.push_back(TokenAttribute(CKA_KEY_TYPE, type_));
    RETURN_IF_ERROR(
        TokenSays(module_->C_FindObjectsInit(handle_, wanted.data(), wanted.size()), "searching"));
    std::array<CK_OBJECT_HANDLE, 2> found{};
    CK_ULONG number = 0;
    const CK_RV result = module_->C_FindObjects(handle_, found.data(), found.size(), &number);
    module_->C_FindObjectsFinal(handle_);
    RETURN_IF_ERROR(TokenSays(result, "searching"));
    // Renewals leave several certificates for one key.
    if (number == 1 || (number > 1 && kind == CKO_CERTIFICATE)) return found[0];
    return absl::FailedPreconditionError(fmt::format(
        "the PKCS #11 token has {} {} {} key that fits the URI", number == 0 ? "no" : "more than one",
        type_ == CKK_EC ? "ECDSA" : "Ed25519", kind == CKO_PUBLIC_KEY ? "public" : "private"));
  }

  absl::StatusOr<Bytes> ReadPublic(CK_OBJECT_HANDLE key) {
    ASSIGN_OR_RETURN(const Bytes point, Read(key, CKA_EC_POINT));
    ByteView bytes = point;
    // Some tokens give the bare point, others a DER OCTET STRING.
    const size_t size = PointBytes();
    if (bytes.size() == size + 2 && bytes.starts_with(Bytes{'\x04', static_cast<char>(size)}))
      bytes.remove_prefix(2);
    return Bytes(bytes);
  }

  // A card's signature key may want the PIN for each signature.
  void PrepareFor(CK_OBJECT_HANDLE key) {
    CK_BBOOL always = CK_FALSE;
    CK_ATTRIBUTE attribute = TokenAttribute(CKA_ALWAYS_AUTHENTICATE, always);
    asks_each_time_ =
        module_->C_GetAttributeValue(handle_, key, &attribute, 1) == CKR_OK && always == CK_TRUE;
  }

  absl::StatusOr<Signature> Sign(CK_OBJECT_HANDLE key, Bytes message) {
    CK_MECHANISM mechanism = {type_ == CKK_EC ? CKM_ECDSA : CKM_EDDSA, nullptr, 0};
    RETURN_IF_ERROR(TokenSays(module_->C_SignInit(handle_, &mechanism, key), "signing"));
    if (asks_each_time_) RETURN_IF_ERROR(LogIn(CKU_CONTEXT_SPECIFIC));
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
    Bytes name;
  };

  TokenSession(const Slot& slot, P11KitUri* uri, CK_KEY_TYPE type)
      : module_(slot.module), name_(slot.name), uri_(uri), type_(type) {}

  static absl::StatusOr<std::vector<Slot>> Slots(P11KitUri* uri) {
    ASSIGN_OR_RETURN(const auto modules, TokenModules(p11_kit_uri_get_module_path(uri)));
    std::vector<Slot> fitting;
    for (CK_FUNCTION_LIST* const functions : modules) {
      CK_INFO about{};
      if (functions->C_GetInfo(&about) == CKR_OK && p11_kit_uri_match_module_info(uri, &about) == 0) continue;
      CK_ULONG number = 0;
      if (functions->C_GetSlotList(CK_TRUE, nullptr, &number) != CKR_OK) continue;
      std::vector<CK_SLOT_ID> ids(number);
      if (functions->C_GetSlotList(CK_TRUE, ids.data(), &number) != CKR_OK) continue;
      ids.resize(number);
      for (const CK_SLOT_ID id : ids) {
        CK_SLOT_INFO slot{};
        if (const CK_SLOT_ID named = p11_kit_uri_get_slot_id(uri);
            named != id && named != static_cast<CK_SLOT_ID>(-1))
          continue;
        if (functions->C_GetSlotInfo(id, &slot) == CKR_OK && p11_kit_uri_match_slot_info(uri, &slot) == 0)
          continue;
        CK_TOKEN_INFO token{};
        if (functions->C_GetTokenInfo(id, &token) == CKR_OK && (token.flags & CKF_TOKEN_INITIALIZED) != 0 &&
            p11_kit_uri_match_token_info(uri, &token) != 0) {
          fitting.push_back({functions, id, (token.flags & CKF_LOGIN_REQUIRED) != 0,
                             Bytes(std::begin(token.label), std::end(token.label))
                                 .append(std::begin(token.serialNumber), std::end(token.serialNumber))});
        }
      }
    }
    return fitting;
  }

  // Trying the PIN on each token could lock the others. So this goes by what they show without it. If none shows the key, it
  // cannot be on a token that needs no PIN, such as the system's trust store.
  static std::vector<Slot> SlotsOfKey(const std::vector<Slot>& slots, P11KitUri* uri, CK_KEY_TYPE type) {
    std::vector<Slot> showing, locked;
    for (const Slot& slot : slots) {
      if (slot.needs_pin) locked.push_back(slot);
      TokenSession session(slot, uri, type);
      if (slot.module->C_OpenSession(slot.id, CKF_SERIAL_SESSION, nullptr, nullptr, &session.handle_) !=
          CKR_OK)
        continue;
      if (session.Find(CKO_PRIVATE_KEY).ok() ||
          (slot.needs_pin && (session.Find(CKO_PUBLIC_KEY).ok() || session.Find(CKO_CERTIFICATE).ok())))
        showing.push_back(slot);
    }
    return showing.empty() ? locked : showing;
  }

  size_t PointBytes() const { return type_ == CKK_EC ? kP256PointBytes : sizeof(PublicKey); }

  absl::StatusOr<Bytes> Read(CK_OBJECT_HANDLE object, CK_ATTRIBUTE_TYPE name) {
    CK_ATTRIBUTE attribute = {name, nullptr, 0};
    RETURN_IF_ERROR(TokenSays(module_->C_GetAttributeValue(handle_, object, &attribute, 1), "reading a key"));
    Bytes value(std::min<size_t>(attribute.ulValueLen, kMaxAttributeBytes), '\0');
    attribute = {name, value.data(), value.size()};
    RETURN_IF_ERROR(TokenSays(module_->C_GetAttributeValue(handle_, object, &attribute, 1), "reading a key"));
    return value.substr(0, attribute.ulValueLen);
  }

  absl::Status LogIn(CK_USER_TYPE user) {
    ASSIGN_OR_RETURN(Bytes pin, TokenPin(uri_));
    const WipeOnExit wipe(pin);
    const RefusedPin refused(name_, pin, PinFileOf(uri_));
    const std::lock_guard lock(TokenState::Get().login_mutex);
    RETURN_IF_ERROR(WithReason(refused.Check(), kTokenFailed));
    const CK_RV result =
        module_->C_Login(handle_, user, reinterpret_cast<CK_UTF8CHAR*>(pin.data()), pin.size());
    if (result == CKR_PIN_INCORRECT || result == CKR_PIN_INVALID || result == CKR_PIN_LEN_RANGE) {
      refused.Note();
    }
    return TokenSays(result == CKR_USER_ALREADY_LOGGED_IN ? CKR_OK : result, "logging in");
  }

  CK_FUNCTION_LIST* const module_;
  const Bytes name_;  // of the token
  P11KitUri* const uri_;
  CK_KEY_TYPE type_;  // of the keys that it finds and uses
  bool asks_each_time_ = false;
  CK_SESSION_HANDLE handle_ = CK_INVALID_HANDLE;
};

// Releases before 0.4.0 opened ECDSA keys with OpenSSL's engine, so their URIs may lack what its settings say.
void AddEngineSettings(P11KitUri* uri) {
  if (p11_kit_uri_get_module_path(uri) == nullptr) {
    const std::string path = Pkcs11EngineSetting("MODULE_PATH");
    p11_kit_uri_set_module_path(uri, path.c_str());
    if (path.empty() || !TokenSession::HasToken(uri))
      p11_kit_uri_set_module_path(uri, std::getenv("PKCS11_MODULE_PATH"));
  }
  if (p11_kit_uri_get_pin_value(uri) != nullptr || !PinFileOf(uri).empty()) return;
  Bytes pin = Pkcs11EngineSetting("PIN");
  const WipeOnExit wipe(pin);
  if (!pin.empty()) p11_kit_uri_set_pin_value(uri, pin.c_str());
}

class TokenSigner final : public OutsideSigner {
 public:
  TokenSigner(TokenUri uri, std::string text, CK_KEY_TYPE type)
      : uri_(std::move(uri)), text_(std::move(text)), type_(type) {}

  absl::StatusOr<Bytes> Connect() {
    session_.reset();
    ASSIGN_OR_RETURN(auto session, TokenSession::Open(uri_.get(), type_));
    ASSIGN_OR_RETURN(key_, session->Find(CKO_PRIVATE_KEY));
    ASSIGN_OR_RETURN(Bytes point, session->PublicHalfOf(key_));
    session->PrepareFor(key_);
    session_ = std::move(session);
    return point;
  }

  absl::StatusOr<Signature> Sign(ByteView message) override {
    TokenState& state = TokenState::Get();
    ++state.signing;
    absl::StatusOr<Signature> signature = SignOrConnect(message);
    --state.signing;
    state.Note(text_, signature.status());
    return signature;
  }

  // A token that was unplugged, or a network module that was restarted, has forgotten the session.
  absl::StatusOr<Signature> SignOrConnect(ByteView message) {
    const std::lock_guard lock(mutex_);
    if (session_ != nullptr) {
      if (auto signature = session_->Sign(key_, Bytes(message)); signature.ok()) return signature;
    }
    RETURN_IF_ERROR(Connect().status());
    absl::StatusOr<Signature> signature = session_->Sign(key_, Bytes(message));
    // Tokens have different codes for a message that is too long.
    if (signature.ok() || type_ == CKK_EC || message == kTrialMessage || !Connect().ok() ||
        !session_->Sign(key_, Bytes(kTrialMessage)).ok())
      return signature;
    return WithReason(
        absl::FailedPreconditionError(fmt::format("the PKCS #11 token signs short messages, but not this one "
                                                  "of {} bytes: change less at once, or use another key",
                                                  message.size())),
        kTokenMessageLimit);
  }

 private:
  const TokenUri uri_;
  const std::string text_;
  const CK_KEY_TYPE type_;
  std::mutex mutex_;  // A session makes one signature at a time.
  std::unique_ptr<TokenSession> session_;
  CK_OBJECT_HANDLE key_ = CK_INVALID_HANDLE;
};

}  // namespace

absl::StatusOr<std::string> MakeTokenKey(const std::string& token_uri, const std::string& label,
                                         const std::string& use) {
  std::string named = absl::StrReplaceAll(token_uri, {{"{key}", use}});
  ASSIGN_OR_RETURN(const TokenUri uri, ParseTokenUri(named));
  if (p11_kit_uri_get_attribute(uri.get(), CKA_ID) != nullptr ||
      p11_kit_uri_get_attribute(uri.get(), CKA_LABEL) != nullptr) {
    ASSIGN_OR_RETURN(const SigningKey key, OpenTokenKey(named));
    const std::lock_guard lock(TokenState::Get().mutex);
    if (TokenState::Get().adopted.insert(key.public_key()).second) return named;
    return absl::InvalidArgumentError(
        "this command needs several keys, and the URI names one: write {key} in object=, and label the keys "
        "with batch, steward, log and cosigning");
  }
  p11_kit_uri_clear_attributes(uri.get());
  std::array<CK_BYTE, 16> random{};
  randombytes_buf(random.data(), random.size());
  CK_ATTRIBUTE id = TokenAttribute(CKA_ID, random);
  ASSIGN_OR_RETURN(const auto session, TokenSession::Open(uri.get(), CKK_EC_EDWARDS, /*writes=*/true));
  RETURN_IF_ERROR(session->Generate(id, label));
  p11_kit_uri_set_attribute(uri.get(), &id);
  return TokenUriText(uri.get());
}

absl::StatusOr<SigningKey> OpenTokenKey(const std::string& key_uri) {
  ASSIGN_OR_RETURN(TokenUri uri, ParseTokenUri(key_uri));
  auto signer = std::make_unique<TokenSigner>(std::move(uri), key_uri, CKK_EC_EDWARDS);
  const absl::StatusOr<Bytes> point = signer->Connect();
  if (!point.ok()) TokenState::Get().Note(key_uri, point.status());
  RETURN_IF_ERROR(point.status());
  ASSIGN_OR_RETURN(const PublicKey public_key, PublicKeyFromBytes(*point));
  SigningKey key = SigningKey::FromOutside(public_key, std::move(signer));
  // A key that may not sign shows here, before any work depends on it.
  key.Sign(kTrialMessage);
  RETURN_IF_ERROR(key.Failure());
  return key;
}

absl::StatusOr<TokenEcdsaKey> OpenTokenEcdsaKey(const std::string& key_uri) {
  ASSIGN_OR_RETURN(TokenUri uri, ParseTokenUri(key_uri));
  AddEngineSettings(uri.get());
  const auto signer = std::make_shared<TokenSigner>(std::move(uri), key_uri, CKK_EC);
  ASSIGN_OR_RETURN(Bytes point, signer->Connect());
  return TokenEcdsaKey{std::move(point),
                       [signer](const Digest& digest) { return signer->SignOrConnect(View(digest)); }};
}

absl::Status LastTokenError() {
  TokenState& state = TokenState::Get();
  std::unique_lock lock(state.mutex);
  const auto now = std::chrono::steady_clock::now();
  if (state.failure.ok() || state.signing > 0 || now < state.tried + std::chrono::seconds(1))
    return state.failure;
  state.tried = now;
  const std::string key_uri = state.failed_key;
  lock.unlock();
  return OpenTokenKey(key_uri).status();
}

bool IsTokenSigning() {
  return TokenState::Get().signing > 0;
}

absl::StatusOr<std::string> TokenOfKey(const std::string& key_uri) {
  ASSIGN_OR_RETURN(const TokenUri uri, ParseTokenUri(key_uri));
  p11_kit_uri_clear_attributes(uri.get());
  return TokenUriText(uri.get());
}

}  // namespace symbolon::files
