// A PKCS #11 module: SoftHSM with the limits of a hardware token. It signs 2,048 bytes, and knows the curve only by its name. In the
// directory SYMBOLON_TOKEN_STATE it notes refused PINs, and fails while there is a file "broken". A file "point" there
// is the public half that every object states, even a private key.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <p11-kit/pkcs11.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

static CK_FUNCTION_LIST *real, own;

static const char* state_file(const char* name) {
  static __thread char path[4096];
  // NOLINTNEXTLINE(clang-analyzer-security.insecureAPI.DeprecatedOrUnsafeBufferHandling): glibc has no snprintf_s
  (void)snprintf(path, sizeof path, "%s/%s", getenv("SYMBOLON_TOKEN_STATE"), name);
  return path;
}

static CK_RV sign(CK_SESSION_HANDLE session, CK_BYTE* data, CK_ULONG size, CK_BYTE* signature,
                  CK_ULONG* signature_size) {
  const CK_RV result = real->C_Sign(session, data, size, signature, signature_size);
  if (access(state_file("broken"), F_OK) == 0) return CKR_DEVICE_ERROR;
  return size > 2048 ? CKR_FUNCTION_FAILED : result;
}

static CK_RV log_in(CK_SESSION_HANDLE session, CK_USER_TYPE user, CK_UTF8CHAR* pin, CK_ULONG size) {
  const CK_RV result = real->C_Login(session, user, pin, size);
  FILE* const refused = result == CKR_PIN_INCORRECT ? fopen(state_file("refused"), "a") : nullptr;
  if (refused != nullptr && (fputc('x', refused) == EOF) + fclose(refused) != 0) abort();
  return result;
}

static CK_RV generate(CK_SESSION_HANDLE session, CK_MECHANISM* mechanism, CK_ATTRIBUTE* of_public,
                      CK_ULONG public_count, CK_ATTRIBUTE* of_private, CK_ULONG private_count,
                      CK_OBJECT_HANDLE* public_key, CK_OBJECT_HANDLE* private_key) {
  for (CK_ULONG i = 0; i < public_count; ++i) {
    if (of_public[i].type == CKA_EC_PARAMS && *(CK_BYTE*)of_public[i].pValue != 0x13)
      return CKR_CURVE_NOT_SUPPORTED;
  }
  return real->C_GenerateKeyPair(session, mechanism, of_public, public_count, of_private, private_count,
                                 public_key, private_key);
}

static CK_RV read_attributes(CK_SESSION_HANDLE session, CK_OBJECT_HANDLE object, CK_ATTRIBUTE* wanted,
                             CK_ULONG count) {
  FILE* const point = count == 1 && wanted->type == CKA_EC_POINT ? fopen(state_file("point"), "r") : nullptr;
  if (point == nullptr) return real->C_GetAttributeValue(session, object, wanted, count);
  wanted->ulValueLen = wanted->pValue == nullptr ? 67 : fread(wanted->pValue, 1, wanted->ulValueLen, point);
  return fclose(point) == 0 ? CKR_OK : CKR_DEVICE_ERROR;
}

CK_RV C_GetFunctionList(CK_FUNCTION_LIST** list) {
  CK_C_GetFunctionList get = nullptr;
  *(void**)&get = dlsym(dlopen("/usr/lib/softhsm/libsofthsm2.so", RTLD_NOW), "C_GetFunctionList");
  if (get == nullptr || get(&real) != CKR_OK) return CKR_GENERAL_ERROR;
  own = *real;
  own.C_Sign = sign;
  own.C_Login = log_in;
  own.C_GenerateKeyPair = generate;
  own.C_GetAttributeValue = read_attributes;
  *list = &own;
  return CKR_OK;
}
