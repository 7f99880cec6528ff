// A wallet on Credo, with its keys and records in memory.
import { Agent, InjectionSymbols, Kms, X509Module } from '@credo-ts/core';
import { OpenId4VcModule } from '@credo-ts/openid4vc';
import assert from 'node:assert/strict';
import { createCipheriv, createHash, createPublicKey, diffieHellman, generateKeyPairSync, randomBytes, randomUUID, sign, verify } from 'node:crypto';
import { EventEmitter } from 'node:events';

const publicKeyOf = (key) => createPublicKey({ key, format: 'jwk' });
const u32 = (number) => Buffer.from(Uint32Array.of(number).buffer).reverse();

class Keys {
  backend = 'memory';
  all = new Map();
  isOperationSupported = (_, { algorithm, operation }) => !['sign', 'verify'].includes(operation) || algorithm === 'ES256';
  randomBytes = (_, { length }) => randomBytes(length);
  deleteKey = async (_, { keyId }) => this.all.delete(keyId);
  getPublicKey = async (_, kid) => (this.all.has(kid) ? { ...this.all.get(kid).publicKey.export({ format: 'jwk' }), kid } : null);
  sign = async (_, { keyId, data }) => ({ signature: sign('sha256', data, { key: this.all.get(keyId).privateKey, dsaEncoding: 'ieee-p1363' }) });

  async createKey(context, { keyId = randomUUID() }) {
    this.all.set(keyId, generateKeyPairSync('ec', { namedCurve: 'P-256' }));
    return { keyId, publicJwk: await this.getPublicKey(context, keyId) };
  }

  async verify(_, { key: { publicJwk }, data, signature }) {
    return { verified: verify('sha256', data, { key: publicKeyOf(publicJwk), dsaEncoding: 'ieee-p1363' }, signature), publicJwk };
  }

  // RFC 7518 section 4.6.2.
  async encrypt(_, { key: { keyAgreement }, data, encryption: { algorithm, aad } }) {
    const { keyId, externalPublicJwk, apu = [], apv = [] } = keyAgreement;
    const bits = Number(algorithm.slice(1, 4));
    const shared = diffieHellman({ privateKey: this.all.get(keyId).privateKey, publicKey: publicKeyOf(externalPublicJwk) });
    const parts = [algorithm, apu, apv].flatMap((part) => [u32(part.length), Buffer.from(part)]);
    const key = createHash('sha256').update(Buffer.concat([u32(1), shared, ...parts, u32(bits)])).digest().subarray(0, bits / 8);
    const iv = randomBytes(12);
    const cipher = createCipheriv(`aes-${bits}-gcm`, key, iv).setAAD(aad);
    return { encrypted: Buffer.concat([cipher.update(data), cipher.final()]), iv, tag: cipher.getAuthTag() };
  }
}

class Records {
  all = new Map();
  save = async (_, record) => void this.all.set(record.id, record);
  update = this.save;
  getById = async (_, type, id) => this.all.get(id);
  getAll = async (_, { type }) => [...this.all.values()].filter((record) => record.type === type);
  findByQuery = this.getAll; // Credo matches credentials to the request itself
  register = (manager) => manager.registerInstance(InjectionSymbols.StorageService, this);
}

/** `authorities` are the certificates (PEM) that it trusts. */
export async function credoWallet(authorities) {
  const agent = new Agent({
    config: { allowInsecureHttpUrls: true },
    dependencies: { fetch, EventEmitterClass: EventEmitter, FileSystem: class {} },
    modules: {
      records: new Records(),
      kms: new Kms.KeyManagementModule({ backends: [new Keys()] }),
      x509: new X509Module({ trustedCertificates: authorities }),
      openid4vc: new OpenId4VcModule(),
    },
  });
  const { holder } = agent.openid4vc;
  return {
    async receive(offer, txCode) {
      const resolvedCredentialOffer = await holder.resolveCredentialOffer(offer);
      const token = await holder.requestToken({ resolvedCredentialOffer, txCode });
      const { publicJwk } = await agent.kms.createKey({ type: { kty: 'EC', crv: 'P-256' } });
      const credentialBindingResolver = () => ({ method: 'jwk', keys: [Kms.PublicJwk.fromPublicJwk(publicJwk)] });
      const { credentials } = await holder.requestCredentials({ resolvedCredentialOffer, ...token, credentialBindingResolver, verifyCredentialStatus: true });
      await agent.sdJwtVc.store({ record: credentials[0].record });
    },
    async show(request) {
      const { authorizationRequestPayload, dcql } = await holder.resolveOpenId4VpAuthorizationRequest(request);
      const credentials = holder.selectCredentialsForDcqlRequest(dcql.queryResult);
      const { ok, serverResponse } = await holder.acceptOpenId4VpAuthorizationRequest({ authorizationRequestPayload, dcql: { credentials } });
      assert(ok, JSON.stringify(serverResponse));
    },
  };
}
