#include "http/internal/authorities.h"

#include <openssl/err.h>
#include <openssl/pem.h>

namespace symbolon::http::internal {

bool Authorities::GiveTo(SSL_CTX* context) {
  if (!store_) {
    const std::unique_ptr<BIO, decltype(&BIO_free)> pem(
        BIO_new_mem_buf(more_.data(), static_cast<int>(more_.size())), BIO_free);
    if (pem) store_.reset(X509_STORE_new());
    if (!store_) return false;
    X509_STORE_set_default_paths(store_.get());
    for (size_t left = more_.size(), before = 0; left != before; left = BIO_ctrl_pending(pem.get())) {
      before = left;
      X509* const authority = PEM_read_bio_X509(pem.get(), nullptr, nullptr, nullptr);
      if (authority != nullptr) X509_STORE_add_cert(store_.get(), authority);
      X509_free(authority);
    }
    ERR_clear_error();
  }
  SSL_CTX_set1_cert_store(context, store_.get());
  return true;
}

}  // namespace symbolon::http::internal
