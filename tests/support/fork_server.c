// Loading the shared libraries takes half of a short command's time. A program that has this library preloaded loads them once,
// and then forks into its own `main` for each request of tests/system/forking.py.
//
// A request is one packet of strings that each end with a zero byte: the working directory, the time limit in seconds, and the
// arguments. The reply is the child's wait status.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <openssl/decoder.h>
#include <openssl/ssl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

typedef int Main(int, char**, char**);
typedef int StartMain(Main*, int, char**, void*, void*, void*, void*);

enum { kMostBytes = 1 << 16 };  // as in forking.py

static Main* program_main;

static int Number(const char* text) {
  return (int)strtol(text, nullptr, 10);
}

static char* Take(char** strings) {
  char* first = *strings;
  *strings += strlen(first) + 1;
  return first;
}

static int RunRequest(char* strings, const char* end) {
  static char* arguments[kMostBytes];
  if (chdir(Take(&strings)) != 0) abort();
  alarm(Number(Take(&strings)));
  int count = 0;
  while (strings < end) arguments[count++] = Take(&strings);
  return program_main(count, arguments, environ);
}

// OpenSSL builds its tables of algorithms on first use. It reseeds its random generators in each fork.
static void LoadAlgorithms(void) {
  EVP_PKEY* key = nullptr;
  OSSL_DECODER_CTX_free(OSSL_DECODER_CTX_new_for_pkey(&key, nullptr, nullptr, nullptr, 0, nullptr, nullptr));
  SSL_CTX_free(SSL_CTX_new(TLS_method()));
}

// The arguments are the LD_PRELOAD for programs that a command starts, and the descriptor of the socket.
static int Serve(int count, char** arguments, char** environment) {
  (void)environment;
  setenv("LD_PRELOAD", arguments[1], 1);
  unsetenv("LD_BIND_NOW");
  if (getenv("OPENSSL_CONF") == nullptr) LoadAlgorithms();  // A test may change that file between commands.
  static char request[kMostBytes];
  const int socket = Number(arguments[count - 1]);
  for (ssize_t size = 0; (size = read(socket, request, sizeof request)) > 0;) {
    const pid_t child = fork();
    if (child == 0) {
      close(socket);
      const int code = RunRequest(request, request + size);
      // The destructors of the libraries would copy many of the parent's pages, only to free them.
      (void)fflush(nullptr);
      _exit(code);
    }
    int status = 0;
    if (child < 0 || waitpid(child, &status, 0) < 0 || write(socket, &status, sizeof status) < 0) return 1;
  }
  return 0;
}

int __libc_start_main(Main* entry, int count, char** arguments, void* init, void* finish, void* unload,
                      void* stack) {
  program_main = entry;
  StartMain* const start = dlsym(RTLD_NEXT, "__libc_start_main");
  return start(Serve, count, arguments, init, finish, unload, stack);
}
