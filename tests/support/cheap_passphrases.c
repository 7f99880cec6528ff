// With LD_PRELOAD, this runs libsodium's passphrase hashes at their lowest cost. At the real cost one takes most of a second.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <sodium.h>

int crypto_pwhash(unsigned char* const out, unsigned long long size, const char* const passphrase,
                  unsigned long long length, const unsigned char* const salt, unsigned long long passes,
                  size_t memory, int algorithm) {
  (void)passes, (void)memory;
  const __typeof__(&crypto_pwhash) real = dlsym(RTLD_NEXT, "crypto_pwhash");
  return real(out, size, passphrase, length, salt, crypto_pwhash_OPSLIMIT_MIN, crypto_pwhash_MEMLIMIT_MIN,
              algorithm);
}

int crypto_pwhash_str(char out[crypto_pwhash_STRBYTES], const char* const passphrase,
                      unsigned long long length, unsigned long long passes, size_t memory) {
  (void)passes, (void)memory;
  const __typeof__(&crypto_pwhash_str) real = dlsym(RTLD_NEXT, "crypto_pwhash_str");
  return real(out, passphrase, length, crypto_pwhash_OPSLIMIT_MIN, crypto_pwhash_MEMLIMIT_MIN);
}
