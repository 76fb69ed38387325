// Signs people in through an OpenID Connect provider, using the authorization code flow with PKCE.
import * as openid from 'openid-client';
import { defineRejections, errorCodeOf, personIdOf, Rejection } from '#kernel';
import type { Challenge } from './pending-sign-ins.ts';
import type { PublicUrl } from '../ports.ts';
import { edgeRejections } from '../problems/rejections.ts';

export const issuerRejections = defineRejections({
  SignInLapsed: [
    400,
    'this sign-in has expired or was started in another browser',
    'Start again, and finish in the same browser within ten minutes.',
  ],
  SignInDeclined: [
    403,
    'you are not signed in, because permission was declined at your sign-in provider',
    'Try again and allow access.',
  ],
  AccountNotTaken: [
    403,
    'you cannot sign in with this account',
    'It has been replaced, or it is the operator’s. Use your current personal account.',
  ],
  IssuerUnfit: [
    502,
    'this way of signing in is not set up correctly',
    'Tell whoever runs this service: its log shows the cause.',
  ],
});

export interface IssuerSettings {
  readonly issuer: string;
  readonly clientId: string;
  readonly clientSecret?: string | undefined;
  readonly issuerName?: string | undefined;
  /** The operator's `sub` at the issuer. That account cannot sign in as a person. */
  readonly operator?: string | undefined;
}

/** The timeout for requests to the issuer, in seconds. */
const TIMEOUT_SECONDS = 5;

/** Google does not support `prompt=login`. */
export const promptForAnotherAccount = (issuer: string): string =>
  new URL(issuer).host === 'accounts.google.com' ? 'select_account' : 'login';

export class OpenIdIssuer {
  /** The name shown on the sign-in button. */
  readonly name: string;
  private readonly settings: IssuerSettings;
  private readonly site: PublicUrl;
  private known: Promise<openid.Configuration> | undefined;

  constructor(settings: IssuerSettings, site: PublicUrl) {
    this.settings = settings;
    this.site = site;
    this.name = settings.issuerName ?? new URL(settings.issuer).host;
  }

  /** The redirect URI, which must be registered with the issuer. */
  get returnUrl(): string {
    return `${this.site.url}/sign-in/return`;
  }

  /**
   * Starts a sign-in. Returns the issuer's URL to send the browser to, and the values to check its response against.
   * @param anew make the issuer ask for an account even if somebody is already signed in there
   * @throws Rejection IssuerUnavailable, IssuerUnfit
   */
  async beginSignIn(anew: boolean): Promise<{ readonly url: string; readonly challenge: Challenge }> {
    const client = await this.getClientConfiguration();
    const challenge = {
      state: openid.randomState(),
      nonce: openid.randomNonce(),
      verifier: openid.randomPKCECodeVerifier(),
    };
    const { href } = openid.buildAuthorizationUrl(client, {
      redirect_uri: this.returnUrl,
      scope: 'openid',
      state: challenge.state,
      nonce: challenge.nonce,
      code_challenge: await openid.calculatePKCECodeChallenge(challenge.verifier),
      code_challenge_method: 'S256',
      ...(anew ? { prompt: promptForAnotherAccount(this.settings.issuer) } : {}),
    });
    return { url: href, challenge };
  }

  /**
   * Completes a sign-in. Returns the same identity that a bearer token with this issuer and subject would have.
   * @param answer the query string of the issuer's redirect
   * @throws Rejection SignInLapsed, SignInDeclined, AccountNotTaken, IssuerUnavailable, IssuerUnfit
   */
  async identify(answer: string, { state, nonce, verifier }: Challenge): Promise<string> {
    const url = new URL(`${this.returnUrl}?${answer}`);
    if (url.searchParams.get('state') !== state) throw issuerRejections.SignInLapsed();
    const client = await this.getClientConfiguration();
    const checks = { expectedState: state, expectedNonce: nonce, pkceCodeVerifier: verifier, idTokenExpected: true };
    const claims = (
      await openid.authorizationCodeGrant(client, url, checks).catch(throwAsRejection)
    ).claims() as openid.IDToken;
    if (claims.sub === this.settings.operator) throw issuerRejections.AccountNotTaken();
    return personIdOf(claims.iss, claims.sub);
  }

  /** The URL for signing out at the issuer, if it has one. */
  async signOutUrl(): Promise<string | undefined> {
    const client = await this.getClientConfiguration().catch(() => undefined);
    return client?.serverMetadata().end_session_endpoint === undefined
      ? undefined
      : openid.buildEndSessionUrl(client).href;
  }

  /** The URL of the keys that verify the issuer's tokens. @throws Rejection IssuerUnavailable, IssuerUnfit */
  async keySetUrl(): Promise<URL> {
    return new URL((await this.getClientConfiguration()).serverMetadata().jwks_uri as string);
  }

  /** Checks that signing in would work now. @throws Rejection IssuerUnavailable, IssuerUnfit */
  async check(): Promise<void> {
    const client = await this.getClientConfiguration();
    const madeUp = { code: 'made-up', redirect_uri: this.returnUrl, code_verifier: openid.randomPKCECodeVerifier() };
    // Send a made-up authorization code. An issuer checks the client's credentials before the code, so if it complains
    // only about the code, our credentials are fine.
    await openid
      .genericGrantRequest(client, 'authorization_code', madeUp)
      .catch((error: unknown) => (isClientCredentialsError(error) ? throwAsRejection(error) : undefined));
  }

  /** Runs discovery until it first succeeds, then caches the result. */
  private getClientConfiguration(): Promise<openid.Configuration> {
    this.known ??= this.discover().catch((error: unknown) => {
      this.known = undefined;
      return throwAsRejection(error);
    });
    return this.known;
  }

  private async discover(): Promise<openid.Configuration> {
    const { issuer, clientId, clientSecret } = this.settings;
    const isPlain = issuer.startsWith('http:');
    // Verify the ID token's signature too, even though it comes straight from the issuer.
    const execute = [openid.enableNonRepudiationChecks, ...(isPlain ? [openid.allowInsecureRequests] : [])];
    const client = await openid.discovery(
      new URL(issuer),
      clientId,
      undefined,
      clientSecret === undefined ? openid.None() : authenticateWithSecret(clientSecret),
      { execute, timeout: TIMEOUT_SECONDS },
    );
    const fault = findIssuerProblem(client.serverMetadata(), issuer);
    if (fault !== undefined) throw issuerRejections.IssuerUnfit({ why: fault });
    return client;
  }
}

/**
 * Sends the client secret in the body if the issuer supports that, and otherwise by Basic authentication, the
 * standard's default.
 */
const authenticateWithSecret =
  (secret: string): openid.ClientAuth =>
  (server, ...rest) =>
    (server.token_endpoint_auth_methods_supported?.includes('client_secret_post')
      ? openid.ClientSecretPost(secret)
      : openid.ClientSecretBasic(secret))(server, ...rest);

function findIssuerProblem(server: openid.ServerMetadata, issuer: string): string | undefined {
  const {
    authorization_endpoint: authorization,
    token_endpoint: token,
    jwks_uri: keys,
    response_types_supported: types,
  } = server;
  // Person ids are derived from the issuer string, so it must match exactly.
  if (server.issuer !== issuer) return `it calls itself ${server.issuer}: give that as --issuer`;
  if (authorization === undefined || token === undefined || types?.includes('code') === false)
    return 'it does not offer the authorization code flow';
  if (keys === undefined || (issuer.startsWith('https:') && !keys.startsWith('https:')))
    return 'it does not publish its keys by HTTPS';
  return undefined;
}

const isClientCredentialsError = (error: unknown): boolean =>
  error instanceof openid.WWWAuthenticateChallengeError ||
  (error instanceof openid.ResponseBodyError && ['invalid_client', 'unauthorized_client'].includes(error.error));

/** Converts any issuer or network error to a rejection, and throws it. */
function throwAsRejection(error: unknown): never {
  if (error instanceof Rejection) throw error;
  if (error instanceof openid.AuthorizationResponseError && error.error === 'access_denied')
    throw issuerRejections.SignInDeclined();
  if (error instanceof openid.ResponseBodyError && error.error === 'invalid_grant')
    throw issuerRejections.SignInLapsed();
  const why = describeIssuerError(error);
  throw isIssuerUnreachable(error) ? edgeRejections.IssuerUnavailable({ why }) : issuerRejections.IssuerUnfit({ why });
}

function isIssuerUnreachable(error: unknown): boolean {
  if (error instanceof openid.AuthorizationResponseError)
    return ['temporarily_unavailable', 'server_error'].includes(error.error);
  const { message, code, cause } = error as NodeJS.ErrnoException;
  return message === 'fetch failed' || code === 'OAUTH_TIMEOUT' || (cause instanceof Response && cause.status >= 500);
}

/** Joins the library's message with the issuer's own error details. */
function describeIssuerError(error: unknown): string {
  const { message, cause } = error as Error;
  const { error: name, error_description: description } = error as Partial<openid.ResponseBodyError>;
  const under =
    cause instanceof Response
      ? String(cause.status)
      : cause instanceof Error
        ? (errorCodeOf(cause) ?? cause.message)
        : undefined;
  return [message, name, description, under].filter((part) => part !== undefined && part !== '').join(': ');
}
