// An OpenID Connect issuer for tests, with one client, a sign-in page, and faults that can be injected.
import { createHash, randomUUID } from 'node:crypto';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { exportJWK, generateKeyPair, SignJWT, type JWTPayload } from 'jose';

export const CLIENT = 'commons';
export const SECRET = 'changeit';

/** The injected faults. They apply until they are changed. */
interface Faults {
  /** Overrides claims in identity tokens. */
  claims?: JWTPayload;
  /** Signs with a key that it does not publish. */
  forges?: boolean;
  /** Overrides fields in the discovery document. */
  metadata?: Readonly<Record<string, unknown>>;
  /** Forgets every authorisation code that it has issued. */
  forgets?: boolean;
  /** Drops every connection. It keeps its port, so that no other server can answer in its place. */
  isDown?: boolean;
}

export interface TestIssuer {
  readonly url: string;
  readonly faults: Faults;
  /** The flags that make a service use this issuer. */
  readonly argv: readonly string[];
  /** A bearer token, as an API client would have. */
  token(subject: string): Promise<string>;
  close(): Promise<void>;
}

interface Given {
  readonly subject: string;
  readonly nonce: string;
  readonly challenge: string;
  readonly returnUrl: string;
}

const bodyOf = async (request: IncomingMessage): Promise<URLSearchParams> => {
  let text = '';
  for await (const chunk of request) text += String(chunk);
  return new URLSearchParams(text);
};

const sendJson = (response: ServerResponse, status: number, body: object): void =>
  void response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body));

/** The sign-in page, which accepts any name. Form fields carry the authorisation request on. */
const signInPage = (asked: URLSearchParams): string =>
  `<!doctype html><html lang="en"><title>The town's accounts</title><link rel="icon" href="data:,"><form action="/agreement">${[...asked].map(([name, value]) => `<input type="hidden" name="${name}" value="${value}">`).join('')}
  <label>Account <input name="account"></label> <button name="says" value="yes">Agree</button> <button name="says" value="no">Decline</button></form></html>`;

export async function testIssuer(): Promise<TestIssuer> {
  const own = await generateKeyPair('ES256');
  const forged = await generateKeyPair('ES256');
  const key = { ...(await exportJWK(own.publicKey)), kid: 'one', alg: 'ES256', use: 'sig' };
  const faults: Faults = {};
  const codes = new Map<string, Given>();
  let url = '';
  const signed = (claims: JWTPayload): Promise<string> =>
    new SignJWT({ iss: url, aud: CLIENT, ...claims })
      .setProtectedHeader({ alg: 'ES256', kid: 'one' })
      .setIssuedAt()
      .sign((faults.forges ? forged : own).privateKey);
  const soon = (): number => Math.floor(Date.now() / 1000) + 300;

  const agreement = (asked: URLSearchParams, response: ServerResponse): void => {
    const back = new URL(asked.get('redirect_uri') ?? '');
    const code = randomUUID();
    back.searchParams.set('state', asked.get('state') ?? '');
    if (asked.get('says') === 'yes') {
      codes.set(code, {
        subject: asked.get('account') ?? '',
        nonce: asked.get('nonce') ?? '',
        challenge: asked.get('code_challenge') ?? '',
        returnUrl: asked.get('redirect_uri') ?? '',
      });
      back.searchParams.set('code', code);
    } else back.searchParams.set('error', 'access_denied');
    response.writeHead(302, { location: back.href }).end();
  };

  const token = async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
    const said = await bodyOf(request);
    if (said.get('client_id') !== CLIENT || said.get('client_secret') !== SECRET)
      return sendJson(response, 401, { error: 'invalid_client' });
    const code = said.get('code') ?? '';
    const given = faults.forgets ? undefined : codes.get(code);
    codes.delete(code);
    const isProven =
      createHash('sha256')
        .update(said.get('code_verifier') ?? '')
        .digest('base64url') === given?.challenge;
    if (!given || !isProven || said.get('redirect_uri') !== given.returnUrl)
      return sendJson(response, 400, { error: 'invalid_grant' });
    const idToken = await signed({ sub: given.subject, nonce: given.nonce, exp: soon(), ...faults.claims });
    return sendJson(response, 200, { access_token: randomUUID(), token_type: 'Bearer', id_token: idToken });
  };

  const server = createServer((request, response) => {
    if (faults.isDown) return void request.socket.destroy();
    const { pathname, searchParams } = new URL(request.url ?? '/', url);
    const metadata = {
      issuer: url,
      authorization_endpoint: `${url}/authorize`,
      token_endpoint: `${url}/token`,
      jwks_uri: `${url}/keys`,
      end_session_endpoint: `${url}/end`,
      response_types_supported: ['code'],
      subject_types_supported: ['public'],
      id_token_signing_alg_values_supported: ['ES256'],
      token_endpoint_auth_methods_supported: ['client_secret_post'],
    };
    if (pathname === '/.well-known/openid-configuration')
      return sendJson(response, 200, { ...metadata, ...faults.metadata });
    if (pathname === '/keys') return sendJson(response, 200, { keys: [key] });
    if (pathname === '/authorize')
      return void response.writeHead(200, { 'content-type': 'text/html' }).end(signInPage(searchParams));
    if (pathname === '/agreement') return agreement(searchParams, response);
    if (pathname === '/token') return void token(request, response);
    return void response.writeHead(404).end();
  });
  await new Promise<void>((done) => void server.listen(0, '127.0.0.1', done));
  url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return {
    url,
    faults,
    argv: ['--issuer', url, '--client-id', CLIENT, '--client-secret', SECRET, '--issuer-name', 'Rivermouth ID'],
    token: (subject) => signed({ sub: subject, exp: soon() }),
    close: () =>
      new Promise((done) => {
        server.close(() => done());
        server.closeAllConnections();
      }),
  };
}
