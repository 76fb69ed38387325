// The operator: whoever can read the service's secrets may sign as its issuer.
import { foundingLink, signInPath, type SignInLink } from '#community';
import type { Config } from '#app/config.ts';
import { SigningIssuer } from '#engine/http/signing';
import { instantOf, msOf, SIGN_IN_KEY, systemClock } from '#kernel';
import { openSecretsDirectory, SecretsMissing, type Secrets } from '#runtime';
import { EXIT, Failure } from './failure.ts';
import type { ServiceClient } from './service-client.ts';

/** An operator's token is good for one command; the founder's, and links that sign somebody in, for a day. ms */
const TOKEN_LIFETIME = 300_000;
const A_DAY = 86_400_000;

export interface Token {
  readonly token: string;
  readonly expiresAt: string;
}

/** Below the service's own address. */
export interface SignInPath {
  readonly path: string;
  readonly until: string;
}

export class Operator {
  private readonly issuer: SigningIssuer;
  /** Opens personal texts, too. */
  readonly secrets: Secrets;
  private readonly service: ServiceClient;
  private current: { readonly token: string; readonly until: number } | undefined;

  /** @throws Failure LocalIssuerOff, SecretsMissing */
  constructor(config: Config, service: ServiceClient) {
    this.service = service;
    if (config.issuer !== undefined) {
      throw new Failure('LocalIssuerOff', `this service takes tokens of ${config.issuer}; ask there`, EXIT.usage);
    }
    try {
      this.secrets = openSecretsDirectory(config.secrets, { create: false });
      this.issuer = new SigningIssuer(this.secrets, config.namespace, config.audience);
    } catch (error) {
      if (!(error instanceof SecretsMissing)) throw error;
      throw new Failure(
        'SecretsMissing',
        `${config.secrets} holds no secrets of a service; say where its data is with --data`,
        EXIT.unreachable,
      );
    }
  }

  /** PersonId of the first founder. */
  get firstFounder(): string {
    return this.issuer.firstFounder;
  }

  async founderToken(): Promise<Token> {
    const expiresAt = instantOf((await this.now()) + A_DAY);
    return { token: await this.issuer.firstFounderToken(expiresAt), expiresAt };
  }

  /** For a person who has lost the way in; without one, for who founds the community. Made here: no service need run. */
  async signInLink(person?: string): Promise<SignInPath> {
    const until = instantOf((await this.now()) + A_DAY);
    const link: SignInLink =
      person === undefined ? foundingLink(this.firstFounder, until) : { person, link: crypto.randomUUID(), until };
    return { path: signInPath(this.secrets.key(SIGN_IN_KEY), link), until };
  }

  /** Has the service mint a token for a linked person. @throws Failure PersonNotLinked */
  async tokenFor(person: string, key: string): Promise<Token> {
    return this.service.ask<Token>({
      method: 'POST',
      path: '/tokens',
      token: await this.operatorToken(),
      key,
      body: { person },
    });
  }

  /** Moves the simulated clock; what falls due on the way is done when this settles. Gives the position of the log then. */
  async moveClock(to: string): Promise<number> {
    const { position } = await this.service.ask<{ readonly position: number }>({
      method: 'POST',
      path: '/clock',
      token: await this.operatorToken(),
      body: { to },
    });
    return position;
  }

  /** A token with which this command's requests are made. */
  async operatorToken(): Promise<string> {
    const now = await this.now();
    if (!this.current || this.current.until <= now)
      this.current = { token: (await this.ownToken()).token, until: now + TOKEN_LIFETIME };
    return this.current.token;
  }

  /** For whoever makes requests of the operator's by other means. */
  async ownToken(): Promise<Token> {
    const expiresAt = instantOf((await this.now()) + 2 * TOKEN_LIFETIME);
    return { token: await this.issuer.operatorToken(expiresAt), expiresAt };
  }

  private async now(): Promise<number> {
    const simulated = await this.service.simulatedNow().catch(ifNotReached);
    return simulated === undefined ? systemClock.now() : msOf(simulated);
  }
}

/** Where no service runs, none has a clock of its own. */
function ifNotReached(error: unknown): undefined {
  if (!(error instanceof Failure) || error.name !== 'ServiceNotReached') throw error;
}
