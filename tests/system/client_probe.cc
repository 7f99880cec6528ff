// For clients_test.py: what no command does.
//
//   issue AUTHORITY FOLDER COUNT            certificates post-1.crt and so on, as a national authority would issue them
//   ask    CLIENT CA NODE ADDRESS           asks one node for its status
//   put    CLIENT CA NODE ADDRESS LIST      hands it a client list
//   stream CLIENT CA NODE ADDRESS           verifies on one stream until that ends, then once more on the same connection
//
// Each outcome is a line: the status code and the message.

#include <grpcpp/grpcpp.h>
#include <openssl/x509.h>

#include <chrono>
#include <fstream>
#include <iostream>
#include <sstream>
#include <string>
#include <thread>
#include <vector>

#include "api/client.h"
#include "api/internal/connection.h"
#include "api/internal/openssl.h"
#include "proto/verification.grpc.pb.h"

namespace symbolon::api {
namespace {

std::string TextIn(const std::string& file) {
  std::stringstream text;
  text << std::ifstream(file).rdbuf();
  return text.str();
}

void Say(const absl::Status& status) {
  std::cout << absl::StatusCodeToString(status.code()) << ' ' << status.message() << std::endl;
}

// OpenSSL's own way to set a public key takes ten times as long as all the rest.
bool SetFreshKey(X509* certificate) {
  const internal::KeyPtr key(EVP_EC_gen("P-256"));
  unsigned char* point = nullptr;
  const size_t length = EVP_PKEY_get1_encoded_public_key(key.get(), &point);
  return X509_PUBKEY_set0_param(X509_get_X509_PUBKEY(certificate), OBJ_nid2obj(NID_X9_62_id_ecPublicKey),
                                V_ASN1_OBJECT, OBJ_nid2obj(NID_X9_62_prime256v1), point,
                                static_cast<int>(length)) == 1;
}

int Issue(const std::string& authority, const std::string& folder, int count) {
  const auto issuer = internal::ReadCertificate(TextIn(authority + "/ca.crt"));
  const auto key = internal::ReadPrivateKey(TextIn(authority + "/ca.key"));
  if (!issuer.ok() || !key.ok()) return 1;
  for (int i = 1; i <= count; ++i) {
    const std::string name = "post-" + std::to_string(i);
    const internal::X509Ptr certificate(X509_new());
    X509* const c = certificate.get();
    X509_set_version(c, X509_VERSION_3);
    ASN1_INTEGER_set(X509_get_serialNumber(c), i);
    X509_gmtime_adj(X509_getm_notBefore(c), -3600);
    X509_gmtime_adj(X509_getm_notAfter(c), 86400);
    X509_set_issuer_name(c, X509_get_subject_name(issuer->get()));
    X509_NAME_add_entry_by_txt(X509_get_subject_name(c), "CN", MBSTRING_UTF8, Data(name), -1, -1, 0);
    if (!SetFreshKey(c) || X509_sign(c, key->get(), EVP_sha256()) <= 0) return 1;
    std::ofstream(folder + "/post-" + std::to_string(i) + ".crt")
        << internal::WriteCertificate(c).value_or("");
  }
  return 0;
}

int Stream(const ClientOptions& options) {
  const auto channel = internal::Connect(options, {});
  if (!channel.ok()) return 1;
  const auto stub = v1::Verification::NewStub(*channel);
  grpc::ClientContext context;
  const auto stream = stub->VerifyMany(&context);
  v1::VerifyManyReply reply;
  for (bool first = true; stream->Write({}) && stream->Read(&reply); first = false) {
    if (first) Say(absl::OkStatus());
    std::this_thread::sleep_for(std::chrono::milliseconds(20));
  }
  Say(internal::Explain(stream->Finish(), options));
  grpc::ClientContext again;
  v1::VerifyReply one;
  Say(internal::Explain(stub->Verify(&again, {}, &one), options));
  return 0;
}

int Probe(const std::vector<std::string>& words) {
  if (words.size() == 4 && words[0] == "issue") return Issue(words[1], words[2], std::stoi(words[3]));
  if (words.size() < 5) return 2;
  ClientOptions options;
  options.identity = TlsIdentity{TextIn(words[1] + "/tls.crt"), TextIn(words[1] + "/tls.key")};
  options.trusted_authority = TextIn(words[2]);
  options.node_name = words[3];
  options.address = words[4];
  if (words[0] == "stream") return Stream(options);
  const auto client = Client::Create(options);
  if (!client.ok()) return 1;
  Say(words[0] == "put" ? (*client)->PutClientList(TextIn(words.back())) : (*client)->State().status());
  return 0;
}

}  // namespace
}  // namespace symbolon::api

int main(int count, char** words) {
  return symbolon::api::Probe({words + 1, words + count});
}
