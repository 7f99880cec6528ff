#include "ledger/proofs/statement.h"

#include "base/labels.h"
#include "base/status_macros.h"

namespace symbolon::ledger {
namespace {

void WriteStatementFields(const Statement& statement, Writer& out) {
  out.U64(statement.attestation_number)
      .Vec8(statement.issuer)
      .U16(statement.record_type)
      .U8(statement.version)
      .U64(statement.attested_at_ms)
      .U8(static_cast<uint8_t>(statement.status))
      .U64(statement.voters_index);
}

void ReadFields(Reader& in, Statement& statement) {
  statement.attestation_number = in.U64("attestation number");
  statement.issuer = Bytes(in.Vec8("issuer", 1));
  statement.record_type = in.U16("record type");
  statement.version = in.U8("version");
  statement.attested_at_ms = in.U64("time of the attestation");
  const uint8_t status = in.U8("status");
  if (status > static_cast<uint8_t>(Status::kSuspended)) in.Fail("status", "must be 0, 1 or 2");
  statement.status = static_cast<Status>(status);
  statement.voters_index = in.U64("voters index");
}

}  // namespace

Bytes EncodeStatement(const Digest& network, const Statement& statement) {
  Writer out;
  out.Label(labels::kStatement).Fixed(network).Fixed(statement.commitment);
  WriteStatementFields(statement, out);
  return out.Take();
}

Bytes EncodeSignedStatement(const Digest& network, const SignedStatement& signed_statement) {
  Writer out;
  out.Raw(EncodeStatement(network, signed_statement.statement));
  WriteSignatures(signed_statement.signatures, out);
  return out.Take();
}

absl::StatusOr<SignedStatement> DecodeSignedStatement(ByteView bytes, const Digest& network) {
  Reader in(bytes, "signed statement");
  SignedStatement out;
  in.Label(labels::kStatement);
  if (in.Fixed32("network") != network) in.Fail("network", "is another network's");
  out.statement.commitment = in.Fixed32("commitment");
  ReadFields(in, out.statement);
  out.signatures = ReadSignatures(in);
  RETURN_IF_ERROR(in.ExpectEnd());
  return out;
}

void WriteShortStatement(const SignedStatement& signed_statement, Writer& out) {
  WriteStatementFields(signed_statement.statement, out);
  WriteSignatures(signed_statement.signatures, out);
}

SignedStatement ReadShortStatement(Reader& in) {
  SignedStatement out;
  ReadFields(in, out.statement);
  out.signatures = ReadSignatures(in);
  return out;
}

Checked<HeadFacts> VerifyStatement(const SignedStatement& signed_statement, const Trust& trust,
                                   const HeadPolicy& policy) {
  const Statement& statement = signed_statement.statement;
  return trust.VerifySignatures(statement.voters_index, EncodeStatement(trust.network(), statement),
                                signed_statement.signatures, policy);
}

}  // namespace symbolon::ledger
