#include "http/internal/authorities.h"

#include <openssl/err.h>
#include <openssl/pem.h>

namespace symbolon::http::internal {

int Authorities::Verify(X509_STORE_CTX* shown, void* self) {
  const std::unique_ptr<BIO, decltype(&BIO_free)> pem(BIO_new(BIO_s_mem()), BIO_free);
  if (!pem) return 0;
  const STACK_OF(X509)* const chain = X509_STORE_CTX_get0_untrusted(shown);  // begins with the server's own
  for (int i = 0; i < sk_X509_num(chain); ++i) {
    if (PEM_write_bio_X509(pem.get(), sk_X509_value(chain, i)) != 1) return 0;
  }
  char* text = nullptr;
  const auto size = static_cast<size_t>(BIO_get_mem_data(pem.get(), &text));
  if (size > 0 && static_cast<Authorities*>(self)->also_trusted_(std::string(text, size))) return 1;
  return X509_verify_cert(shown);
}

bool Authorities::GiveTo(SSL_CTX* context) {
  if (!store_) {
    const std::unique_ptr<BIO, decltype(&BIO_free)> pem(
        BIO_new_mem_buf(more_.data(), static_cast<int>(more_.size())), BIO_free);
    if (pem) store_.reset(X509_STORE_new());
    if (!store_) return false;
    X509_STORE_set_default_paths(store_.get());
    X509_STORE_set_flags(store_.get(),
                         X509_V_FLAG_PARTIAL_CHAIN);  // an intermediate one is enough, as for curl
    for (size_t left = more_.size(), before = 0; left != before; left = BIO_ctrl_pending(pem.get())) {
      before = left;
      X509* const authority = PEM_read_bio_X509(pem.get(), nullptr, nullptr, nullptr);
      if (authority != nullptr) X509_STORE_add_cert(store_.get(), authority);
      X509_free(authority);
    }
    ERR_clear_error();
  }
  SSL_CTX_set1_cert_store(context, store_.get());
  if (also_trusted_) SSL_CTX_set_cert_verify_callback(context, &Verify, this);
  return true;
}

}  // namespace symbolon::http::internal
