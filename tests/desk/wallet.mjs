// A wallet on the libraries of the OpenWallet Foundation. As a program, it keeps one credential and its key in FILE:
//   tests/desk/run --script wallet.mjs receive FILE OFFER DIGITS
//   tests/desk/run --script wallet.mjs show FILE REQUEST
import { clientAuthenticationAnonymous, setGlobalConfig } from '@openid4vc/oauth2';
import { Openid4vciClient } from '@openid4vc/openid4vci';
import { Openid4vpClient } from '@openid4vc/openid4vp';
import { SdJwtVcInstance } from '@sd-jwt/sd-jwt-vc';
import { CompactEncrypt, importJWK } from 'jose';
import { createHash, generateKeyPairSync, randomBytes, sign, verify, X509Certificate } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';

setGlobalConfig({ allowInsecureUrls: true });

const base64 = (json) => Buffer.from(JSON.stringify(json)).toString('base64url');
const hash = (data) => createHash('sha256').update(typeof data === 'string' ? data : Buffer.from(data)).digest();
const newKey = () => generateKeyPairSync('ec', { namedCurve: 'P-256' }).privateKey.export({ format: 'jwk' });

function verifyJws({ alg, x5c }, { signingInputBytes, signature }) {
  const { publicKey } = new X509Certificate(Buffer.from(x5c[0], 'base64'));
  const verified = alg === 'ES256' && verify('sha256', signingInputBytes, { key: publicKey, dsaEncoding: 'ieee-p1363' }, Buffer.from(signature, 'base64url'));
  return { verified, signerJwk: publicKey.export({ format: 'jwk' }) };
}

async function encryptJwe({ publicJwk, alg, enc, apu, apv }, text) {
  const parties = { apu: Buffer.from(apu, 'base64url'), apv: Buffer.from(apv, 'base64url') };
  const encryption = new CompactEncrypt(Buffer.from(text)).setProtectedHeader({ alg, enc, kid: publicJwk.kid }).setKeyManagementParameters(parties);
  return { encryptionJwk: publicJwk, jwe: await encryption.encrypt(await importJWK(publicJwk)) };
}

export class Wallet {
  /** `usesDid`: it names its key by a did:jwk URL, as Inji does. */
  constructor({ key = newKey(), credential, usesDid = false } = {}) {
    Object.assign(this, { key, credential, usesDid });
    const signer = (text) => sign('sha256', Buffer.from(text), { key, format: 'jwk', dsaEncoding: 'ieee-p1363' }).toString('base64url');
    const publicJwk = { kty: key.kty, crv: key.crv, x: key.x, y: key.y };
    const signJws = (_, { signingInputBytes }) => ({ signature: signer(signingInputBytes), signerJwk: publicJwk });
    const callbacks = { hash, signJws, verifyJws, encryptJwe, generateRandom: randomBytes, clientAuthentication: clientAuthenticationAnonymous(), getX509CertificateMetadata: () => ({}) };
    const signsAs = usesDid ? { method: 'did', didUrl: `did:jwk:${base64(publicJwk)}#0` } : { method: 'jwk', publicJwk };
    this.signer = { ...signsAs, alg: 'ES256' };
    this.issuing = new Openid4vciClient({ callbacks });
    this.showing = new Openid4vpClient({ callbacks });
    this.documents = new SdJwtVcInstance({ hasher: hash, hashAlg: 'sha-256', kbSigner: signer, kbSignAlg: 'ES256' });
  }

  /** `proof` has what it does otherwise than it should. */
  async receive(offer, txCode, proof = {}) {
    await this.redeem(offer, txCode);
    return this.fetchCredential(proof);
  }

  async redeem(offer, txCode) {
    const credentialOffer = await this.issuing.resolveCredentialOffer(offer);
    const issuerMetadata = await this.issuing.resolveIssuerMetadata(credentialOffer.credential_issuer);
    const { accessTokenResponse } = await this.issuing.retrievePreAuthorizedCodeAccessTokenFromOffer({ credentialOffer, issuerMetadata, txCode });
    this.about = { issuerMetadata, credentialConfigurationId: credentialOffer.credential_configuration_ids[0] };
    this.accessToken = accessTokenResponse.access_token;
  }

  /** It may be called again after a refusal. With `isDraft15`, it sends `proof` in place of `proofs`. */
  async fetchCredential({ isDraft15, ...proof } = {}) {
    const { about, accessToken } = this;
    this.nonce = (await this.issuing.requestNonce(about)).c_nonce;
    const { jwt } = await this.issuing.createCredentialRequestJwtProof({ ...about, signer: this.signer, nonce: this.nonce, ...proof });
    const proved = isDraft15 ? { proof: { proof_type: 'jwt', jwt } } : { proofs: { jwt: [jwt] } };
    const { credentialResponse } = await this.issuing.retrieveCredentials({ ...about, accessToken, ...proved });
    this.credential = credentialResponse.credentials[0].credential;
    return this.documents.getClaims(this.credential);
  }

  /** With the first set of claims that it has. */
  async present({ dcql_query, client_id, nonce }, { binding = {}, withholds, adds } = {}) {
    const [{ claims, claim_sets = [claims.map(({ id }) => id)] }] = dcql_query.credentials;
    const own = await this.documents.getClaims(this.credential);
    const sets = claim_sets.map((ids) => claims.filter(({ id }) => ids.includes(id)).map(({ path }) => path));
    const paths = sets.find((set) => set.every((path) => path.reduce((at, name) => at?.[name], own) !== undefined));
    if (!paths) return undefined;
    const frame = adds ? { [adds]: true } : {};
    for (const [name, part] of paths) if (name !== withholds) frame[name] = part ? { ...frame[name], [part]: true } : true;
    return this.documents.present(this.credential, frame, { kb: { payload: { aud: client_id, nonce, iat: Math.floor(Date.now() / 1000), ...binding } } });
  }

  /** Returns the presentation. `faults` has what it does otherwise than it should: `binding`, `withholds`, `adds` or `presentation`. */
  async show(request, faults = {}) {
    const { params } = this.showing.parseOpenid4vpAuthorizationRequest({ authorizationRequest: request });
    const { authorizationRequestPayload } = await this.showing.resolveOpenid4vpAuthorizationRequest({ authorizationRequestPayload: params, responseMode: { type: 'direct_post' } });
    this.asker = authorizationRequestPayload.client_metadata.client_name;
    const presentation = faults.presentation ?? (await this.present(authorizationRequestPayload, faults));
    const serverMetadata = { authorization_encryption_alg_values_supported: ['ECDH-ES'], authorization_encryption_enc_values_supported: [faults.enc ?? 'A128GCM'] };
    const made = await this.showing.createOpenid4vpAuthorizationResponse({
      authorizationRequestPayload,
      authorizationResponsePayload: presentation ? { vp_token: { [authorizationRequestPayload.dcql_query.credentials[0].id]: [presentation] } } : { error: 'access_denied' },
      jarm: authorizationRequestPayload.response_mode.endsWith('.jwt') ? { encryption: { nonce: 'wallet' }, serverMetadata } : undefined,
    });
    const { response } = await this.showing.submitOpenid4vpAuthorizationResponse({ authorizationRequestPayload, ...made });
    if (!response.ok) throw new Error(await response.text());
    return presentation;
  }
}

if (import.meta.main) {
  const [command, name, url, digits] = process.argv.slice(2);
  const file = resolve(process.env.OLDPWD ?? '', name); // `run` has changed the directory
  const wallet = new Wallet(command === 'show' ? JSON.parse(readFileSync(file, 'utf8')) : {});
  if (command === 'show') console.log((await wallet.show(url)) ? 'shown' : 'it lacks what was asked for');
  else console.log(await wallet.receive(url, digits));
  writeFileSync(file, JSON.stringify({ key: wallet.key, credential: wallet.credential }), { mode: 0o600 });
}
