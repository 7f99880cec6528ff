// For LD_PRELOAD: a libsodium whose function of the name in SYMBOLON_LENIENT accepts everything.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <sodium.h>
#include <stdlib.h>
#include <string.h>

static int is_lenient(const char* function) {
  const char* chosen = getenv("SYMBOLON_LENIENT");
  return chosen != nullptr && strcmp(chosen, function) == 0;
}

int crypto_core_ed25519_is_valid_point(const unsigned char* point) {
  __typeof__(&crypto_core_ed25519_is_valid_point) real = dlsym(RTLD_NEXT, __func__);
  return is_lenient(__func__) ? 1 : real(point);
}

int crypto_sign_verify_detached(const unsigned char* signature, const unsigned char* message,
                                unsigned long long size, const unsigned char* key) {
  __typeof__(&crypto_sign_verify_detached) real = dlsym(RTLD_NEXT, __func__);
  return is_lenient(__func__) ? 0 : real(signature, message, size, key);
}
