// With LD_PRELOAD, each key is derived from its passphrase only once, at the real cost. Later commands read it from a file in
// KEYS_FOLDER, which ctest empties before each run. The tests of released data need the real keys.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <sodium.h>
#include <sys/stat.h>
#include <unistd.h>

int crypto_pwhash(unsigned char* const out, unsigned long long size, const char* const passphrase,
                  unsigned long long length, const unsigned char* const salt, unsigned long long passes,
                  size_t memory, int algorithm) {
  const unsigned long long settings[] = {size, passes, memory, algorithm};
  unsigned char secrets[crypto_generichash_BYTES], inputs[crypto_generichash_BYTES];
  crypto_generichash(secrets, sizeof secrets, (const unsigned char*)passphrase, length, salt, crypto_pwhash_SALTBYTES);
  crypto_generichash(inputs, sizeof inputs, (const unsigned char*)settings, sizeof settings, secrets, sizeof secrets);
  char path[sizeof KEYS_FOLDER + 2 * sizeof inputs + 1] = KEYS_FOLDER "/";
  sodium_bin2hex(path + sizeof KEYS_FOLDER, 2 * sizeof inputs + 1, inputs, sizeof inputs);

  mkdir(KEYS_FOLDER, S_IRWXU);
  const int file = open(path, O_RDWR | O_CREAT | O_CLOEXEC, S_IRUSR | S_IWUSR);
  if (file < 0) return -1;
  const __typeof__(&crypto_pwhash) real = dlsym(RTLD_NEXT, "crypto_pwhash");
  const int has_key = pread(file, out, size, 0) == (ssize_t)size ||
                      (real(out, size, passphrase, length, salt, passes, memory, algorithm) == 0 &&
                       pwrite(file, out, size, 0) == (ssize_t)size);
  close(file);
  return has_key ? 0 : -1;
}
