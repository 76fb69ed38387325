// Who issues the service's tokens, and the link with which its first founder signs in.
import { createFoundingLink, signInPath } from '#community';
import { NoLocalIssuer, OpenIdIssuer, SigningIssuer, TokenVerifier } from '#engine/http/opening';
import type { LocalIssuer } from '#http';
import { after, instantOf, personIdOf, SIGN_IN_KEY } from '#kernel';
import type { Config } from './config.ts';
import type { SendingParts } from './mail-runner.ts';
import type { Stores } from './stores.ts';

export abstract class Issuers {
  abstract readonly tokens: TokenVerifier;
  abstract readonly localIssuer: LocalIssuer;
  /** Set unless an external issuer is configured. */
  abstract readonly signing?: SigningIssuer;
  /** Set if people sign in to pages through an OpenID Connect provider. */
  abstract readonly openIdIssuer?: OpenIdIssuer | undefined;
}

/** Sets up token verification and sign-in, with either the local issuer or an external one. */
export function createIssuers({ config, clock, site, secrets }: SendingParts): Issuers {
  const { issuer } = config;
  if (issuer === undefined) {
    const signing = new SigningIssuer(secrets, config.namespace, config.audience);
    return { tokens: TokenVerifier.local(signing, config.audience, clock), localIssuer: signing, signing };
  }
  const { jwks, audience, operator, clientId, clientSecret, issuerName } = config;
  const openIdIssuer =
    clientId === undefined
      ? undefined
      : new OpenIdIssuer({ issuer, clientId, clientSecret, issuerName, operator }, site);
  // Without --jwks, the OpenID provider's keys are found by discovery.
  const keys = jwks ?? (() => (openIdIssuer as OpenIdIssuer).keySetUrl());
  return {
    tokens: TokenVerifier.external(keys, issuer, audience, clock, operator),
    localIssuer: new NoLocalIssuer(issuer),
    openIdIssuer,
  };
}

/**
 * The person id to put in the founding link. With an OpenID provider this id is only a placeholder: whoever opens the
 * link founds the community with their own account.
 */
export function founderIdOf({ clientId, namespace }: Config, issuer: SigningIssuer | undefined): string {
  if (issuer) return issuer.firstFounder;
  if (clientId === undefined) throw new Error('the first founder comes with a token of another issuer');
  return personIdOf(`urn:biolithic:${namespace}:founding`, 'first-founder');
}

/** The founder's sign-in link, valid for a day. */
export const foundingPath = ({ secrets, clock }: Stores, founder: string): string =>
  signInPath(secrets.key(SIGN_IN_KEY), createFoundingLink(founder, after(instantOf(clock.now()), { days: 1 })));
