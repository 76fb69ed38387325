// Who issues the service's tokens, and the link with which its first founder signs in.
import { createFoundingLink, signInPath } from '#community';
import { NoLocalIssuer, OpenIdIssuer, SigningIssuer, TokenVerifier, type EdgeParts } from '#engine/http/opening';
import type { PublicUrl } from '#http';
import { after, instantOf, personIdOf, SIGN_IN_KEY, type Clock } from '#kernel';
import type { Config } from './config.ts';
import type { Stores } from './stores.ts';

/** Sets up token verification and sign-in, with either the local issuer or the URL of an external one. */
export function createIssuers(
  config: Config,
  clock: Clock,
  site: PublicUrl,
  issuer: SigningIssuer | string,
): Pick<EdgeParts, 'tokens' | 'localIssuer' | 'openIdIssuer'> {
  if (issuer instanceof SigningIssuer)
    return { tokens: TokenVerifier.local(issuer, config.audience, clock), localIssuer: issuer };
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
