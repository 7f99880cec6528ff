// Publishes a birth, verifies its PDF file, revokes it and verifies its code. See ../service.md.
// Usage: node client.ts OFFICE_ADDRESS BORDER_ADDRESS < birth.json
import { json } from "node:stream/consumers";
import { Client, credentials, Metadata } from "@grpc/grpc-js";
import { loadSync, type ServiceDefinition } from "@grpc/proto-loader";

// These are the fields that this sample reads. The program proto-loader-gen-types generates all of them.
type RecordReply = { attestationNumber: string; code: string; pdf: Buffer };
type Verdict = { answer: string; reason: string };

const proto = `${import.meta.dirname}/../../../proto/service/service.proto`;
const services = loadSync(proto, { longs: String, enums: String, defaults: true });
const headers = Metadata.fromHttp2Headers({ authorization: process.env.AUTH });
// The PDF files of PublishMany can exceed gRPC's default of 4 MiB.
const options = { "grpc.max_receive_message_length": 128 << 20 };
const [office, border] = process.argv.slice(2).map((address) => new Client(address, credentials.createInsecure(), options));

function call<Reply>(client: Client, service: string, method: string, request: object): Promise<Reply> {
  const { path, requestSerialize, responseDeserialize } = (services[`symbolon.service.v1.${service}`] as ServiceDefinition)[method];
  return new Promise((resolve, reject) => {
    client.makeUnaryRequest(path, requestSerialize, responseDeserialize, request, headers, (error, reply) => {
      if (error) reject(error);
      else resolve(reply as Reply);
    });
  });
}

async function verify(paper: { code: string } | { file: Buffer }): Promise<void> {
  const verdict = await call<Verdict>(border, "Verifier", "Verify", { ...paper, linearizable: true });
  console.log("TypeScript:", verdict.answer, verdict.reason);
}

const born = await call<RecordReply>(office, "Registrar", "Publish", (await json(process.stdin)) as object);
await verify({ file: born.pdf }); // The service needs --accept-files for this.
await call(office, "Registrar", "Revoke", { attestationNumber: born.attestationNumber });
await verify({ code: born.code });
